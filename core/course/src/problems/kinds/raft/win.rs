//! Who can win? The misconceptions: only the best log, and the longer logs.

use lockstep_kernel::process::NodeId;
use lockstep_scenario::show::Picture;
use lockstep_words::{Translator, say};

use super::{
    COLUMNS, COUNT, Log, SERVERS, compared, end, heading, history, logs, longest, loss, names,
    stand, supporters,
};
use crate::problems::dealer::{Dealer, Dealt};
use crate::problems::rng::Rng;
use crate::problems::{Answer, Board, Lesson, Row, Sheet};

/// The logs, and the votes that each server gets if it asks first. A pick is a server.
pub(in crate::problems) struct Win {
    logs: Vec<Log>,
    votes: Vec<usize>,
}

impl Dealer for Win {
    /// The number of servers that can win.
    type Shape = usize;
    const SHAPES: &[usize] = &[3, 3, 3, 4];
    const PICTURE: Option<Picture> = Some(Picture::Logs);

    fn draw(count: usize, rng: &mut Rng) -> Option<Dealt<Self>> {
        let terms = rng.between(3, 4);
        let mut script = history(rng, terms, COLUMNS, 16)?;
        let logs = logs(&script);
        let those = |wins: &dyn Fn(NodeId) -> bool| -> Answer {
            SERVERS.iter().filter(|it| wins(*it)).map(|it| it.0).collect()
        };
        let shorter = |own: usize| logs.iter().filter(|log| log.len() <= own).count();
        let by_length = those(&|it| shorter(logs[it.index()].len()) >= 3);
        let aimed = those(&|it| supporters(&logs, it).len() >= 2);
        if aimed.picks().count() != count || aimed == by_length {
            return None;
        }
        let term = |node| script.about("term", node);
        assert!(SERVERS.iter().all(|it| term(it) == term(NodeId(0))), "the setting says so");
        script.freeze();
        let election = |candidate| {
            let (mut script, name) = (script.frozen(), script.name(candidate).to_string());
            let has_won = stand(&mut script, candidate);
            (has_won, SERVERS.iter().filter(|it| script.about("voted", *it) == name).count())
        };
        let (wins, votes): (Vec<_>, _) = SERVERS.iter().map(election).unzip();
        let right = those(&|it| wins[it.index()]);
        let weakest = right.picks().min_by_key(|it| end(&logs[usize::from(*it)]))?;
        stand(&mut script, NodeId(weakest));
        let mistakes = vec![by_length, those(&|it| supporters(&logs, it).len() == 4)];
        Some(Dealt { facts: Self { logs, votes }, script, right, mistakes })
    }

    fn sheet(dealt: &Dealt<Self>, language: impl Translator) -> Sheet {
        let Dealt { facts: Self { logs, votes }, script, right, .. } = dealt;
        let server = |node: NodeId| {
            let votes = votes[node.index()];
            let result = say!(language, "{votes} of 5 votes", votes);
            Row { pick: Some(node.0), result, ..compared(script, logs, node) }
        };
        let rows = [heading(longest(logs), language)].into_iter().chain(SERVERS.iter().map(server));
        let winners = language.listed(&names(script, right.picks()));
        Sheet {
            board: Board { columns: longest(logs), rows: rows.collect() },
            setting: say!(
                language,
                "Each box shows an entry's term. All servers are now in the same term. None \
                 leads, and every message arrives."
            ),
            question: say!(
                language,
                "Tap every server that wins by Raft's rules if it is the first to time out."
            ),
            picks: names(script, 0..COUNT),
            nothing: Some(say!(language, "nobody")),
            verdict: say!(language, "{winners} can win.", winners),
            reason: say!(
                language,
                "A winner needs its own vote and two more, from servers whose logs are not ahead \
                 of its own."
            ),
            rule: "refuse_stale_log",
            ..Sheet::default()
        }
    }

    fn lesson(dealt: &Dealt<Self>, given: Answer, language: impl Translator) -> Lesson {
        let mut losers = given.minus(dealt.right).picks().filter(|it| *it < COUNT).peekable();
        if losers.peek().is_none() {
            return Lesson::cautious(say!(
                language,
                "Your answer is too cautious. It breaks nothing, but if only the best log could \
                 win, one crash could stop the cluster."
            ));
        }
        let harm = losers.map(NodeId).find_map(|node| {
            let (mut script, candidate) = (dealt.script.frozen(), dealt.script.name(node));
            script.say(say!(
                language,
                "Suppose that {candidate} gets the votes to win.",
                candidate
            ));
            script.plant("vote_for_stale_log");
            stand(&mut script, node);
            loss::<Self>(script, node, language)
        });
        harm.unwrap_or_else(|| Lesson::like_bug("vote_for_stale_log", language))
    }
}
