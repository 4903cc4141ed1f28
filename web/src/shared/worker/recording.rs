//! The web worker's part of recordings: it reads the files, and keeps the recording, of which the
//! page gets one excerpt at a time. Questions and replies are [packed](pack).

use std::cell::{Cell, RefCell};
use std::io::{self, Read};
use std::ops::ControlFlow;

use lockstep_core::recording::read::{self, Input, Options};
use lockstep_core::recording::{Excerpt, Problem, Recording};
use serde::{Deserialize, Serialize};

use super::Piece;
use super::futures::{pack, unpack};

/// The name under which a recording is saved.
pub const FILE_NAME: &str = "lockstep-recording.jsonl";
/// The number of left-out lines that are listed at a time.
const LISTED_LINES: usize = 200;
/// The most characters that are listed of such a line.
const MAX_LINE_LENGTH: usize = 2_000;
/// The size of a piece of a saved file.
const PIECE_BYTES: usize = 1 << 20;

/// The files of a question that has none: etcd's leader is cut off, and serves stale reads.
const EXAMPLE: [(&str, &[u8]); 4] = [
    ("etcd-a.log", include_bytes!("../../../../docs/examples/etcd/etcd-a.log")),
    ("etcd-b.log", include_bytes!("../../../../docs/examples/etcd/etcd-b.log")),
    ("etcd-c.log", include_bytes!("../../../../docs/examples/etcd/etcd-c.log")),
    ("history.json", include_bytes!("../../../../docs/examples/etcd/history.json")),
];

/// A question about the files that come with it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    /// A number that changes whenever the files or the options do.
    pub version: u64,
    /// The options with which the files are read.
    pub options: Options,
    pub job: Job,
}

/// Work on a recording.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Job {
    /// Cut the excerpt to show first.
    First,
    /// Cut the excerpt that starts at this time.
    From(u64),
    /// Cut the excerpt round this time.
    Around(u64),
    /// Write the recording as a file that opens at this time. The file comes in pieces.
    Save(Option<u64>),
    /// List the left-out lines of the file with this index, after this line.
    LeftOut(usize, usize),
}

/// The result of a job.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reply {
    Excerpt(Box<Excerpt>),
    /// All pieces of the file have been sent.
    Saved,
    /// Left-out lines with their numbers, and whether more follow.
    Lines(Vec<(usize, String)>, bool),
    /// The files give no recording.
    Refused(Problem),
}

/// The recording that was read last, with the version of its question.
#[derive(Debug, Default)]
pub struct Reader(Option<(u64, Recording)>);

impl Reader {
    /// Answers a packed question. `open` opens its files, and `give` takes the progress and the
    /// pieces of a saved file. Returns `None` if the text is no question.
    pub fn answer<'a>(
        &mut self,
        question: &str,
        open: &dyn Fn() -> Vec<Input<'a>>,
        give: &mut dyn FnMut(Piece),
    ) -> Option<String> {
        let open = || match open() {
            files if files.is_empty() => EXAMPLE.map(|(name, bytes)| Input::of(name, bytes)).into(),
            files => files,
        };
        Some(pack(&self.work(&unpack(question)?, &open, give).unwrap_or_else(Reply::Refused)))
    }

    fn work<'a>(
        &mut self,
        question: &Question,
        open: &dyn Fn() -> Vec<Input<'a>>,
        give: &mut dyn FnMut(Piece),
    ) -> Result<Reply, Problem> {
        // Another recording is dropped before this one is read, which halves the peak of memory.
        let kept = self.0.take().filter(|(version, _)| *version == question.version);
        let recording = match kept {
            Some((_, recording)) => recording,
            None => Recording::new(read_with_progress(open(), &question.options, give)?)?,
        };
        let (_, recording) = self.0.insert((question.version, recording));
        Ok(match question.job {
            Job::First => Reply::Excerpt(recording.first_excerpt().into()),
            Job::From(time_us) => Reply::Excerpt(recording.excerpt_from(time_us).into()),
            Job::Around(time_us) => Reply::Excerpt(recording.excerpt_around(time_us).into()),
            Job::Save(shown_from_us) => save(recording, shown_from_us, give),
            Job::LeftOut(file, after) => {
                left_out(recording, open().swap_remove(file), file, after)?
            }
        })
    }
}

/// A reader that reports how many bytes it has read.
struct Counted<'a> {
    bytes: Box<dyn Read + 'a>,
    count: &'a dyn Fn(usize),
}

impl Read for Counted<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.bytes.read(buffer).inspect(|length| (self.count)(*length))
    }
}

fn read_with_progress(
    inputs: Vec<Input<'_>>,
    options: &Options,
    give: &mut dyn FnMut(Piece),
) -> Result<lockstep_core::recording::Trace, Problem> {
    let total_bytes = inputs.iter().map(|input| input.size_bytes).sum::<u64>().max(1);
    let (read_bytes, give) = (Cell::new(0), RefCell::new(give));
    let count = |length: usize| {
        let before_bytes = read_bytes.replace(read_bytes.get() + length as u64);
        let [before, now] = [before_bytes, read_bytes.get()].map(|it| it * 100 / total_bytes);
        if now > before {
            give.borrow_mut()((String::new(), now));
        }
    };
    let counted = inputs.into_iter().map(|Input { name, size_bytes, bytes }| Input {
        name,
        size_bytes,
        bytes: Box::new(Counted { bytes, count: &count }),
    });
    read::read(counted.collect(), options)
}

fn save(recording: &Recording, shown_from_us: Option<u64>, give: &mut dyn FnMut(Piece)) -> Reply {
    let trace = &recording.trace;
    let lines = (1 + trace.events.len() + trace.faults.len() + trace.calls.len()) as u64;
    let mut piece = String::new();
    for (written, line) in (1..).zip(trace.write(shown_from_us)) {
        piece.push_str(&line);
        if piece.len() >= PIECE_BYTES || written == lines {
            give((std::mem::take(&mut piece), written * 100 / lines));
        }
    }
    Reply::Saved
}

fn left_out(
    recording: &Recording,
    input: Input<'_>,
    file: usize,
    after: usize,
) -> Result<Reply, Problem> {
    let (mut lines, mut has_more) = (Vec::new(), false);
    read::left_out(&recording.summary.sources[file], input.bytes, |line, text| {
        has_more = lines.len() == LISTED_LINES;
        if line > after && !has_more {
            lines.push((line, text.chars().take(MAX_LINE_LENGTH).collect()));
        }
        if has_more { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    })?;
    Ok(Reply::Lines(lines, has_more))
}
