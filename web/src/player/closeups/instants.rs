//! Finds an instant for each request of a short history, so that a single copy would have given the
//! same answers (Herlihy and Wing, *Linearizability*, 1990).

/// A write or a read of one key. Its times are the ranks of its events in the history.
#[derive(Clone, Copy, Debug)]
pub(super) struct Request<'a> {
    pub(super) sent: usize,
    /// `None` if it has had no answer, and so need not have taken effect.
    pub(super) answered: Option<usize>,
    pub(super) is_write: bool,
    /// The value that it writes, or that it has read.
    pub(super) value: Option<&'a str>,
}

/// The value of the single copy, or `None` while any value is possible.
type Held<'a> = Option<Option<&'a str>>;

/// An explanation of a history.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Instants {
    /// The indexes of requests in the order in which they take effect. Each comes with the position
    /// of the last event before that instant.
    pub(super) order: Vec<(usize, usize)>,
    /// The reads that no instant explains, given the requests that were answered before them.
    pub(super) impossible: Vec<usize>,
}

/// Explains a history. The key is empty at first if the history `is_whole`.
pub(super) fn find(requests: &[Request<'_>], is_whole: bool) -> Instants {
    let mut reads = Vec::from_iter((0..requests.len()).filter(|it| !requests[*it].is_write));
    reads.retain(|it| requests[*it].answered.is_some());
    reads.sort_unstable_by_key(|it| requests[*it].answered);
    let mut open = Vec::from_iter((0..requests.len()).filter(|it| requests[*it].is_write));
    let copy = is_whole.then_some(None);
    let mut found = Instants {
        order: order(requests, &open, copy, 0).unwrap_or_default(),
        ..Instants::default()
    };
    for read in reads {
        open.push(read);
        match order(requests, &open, copy, 0) {
            Some(order) => found.order = order,
            None => found.impossible.extend(open.pop()),
        }
    }
    found
}

/// Orders the `open` requests, with no instant before the event of rank `earliest`.
fn order<'a>(
    requests: &[Request<'a>],
    open: &[usize],
    copy: Held<'a>,
    earliest: usize,
) -> Option<Vec<(usize, usize)>> {
    // A request that was answered takes effect before that answer.
    let Some(limit) = open.iter().filter_map(|it| requests[*it].answered).min() else {
        return Some(Vec::new());
    };
    open.iter().find_map(|next| {
        let Request { sent, is_write, value, .. } = requests[*next];
        if sent > limit || !is_write && copy.is_some_and(|held| held != value) {
            return None;
        }
        let rest = Vec::from_iter(open.iter().copied().filter(|it| it != next));
        let mut later = order(requests, &rest, Some(value), earliest.max(sent))?;
        later.insert(0, (*next, earliest.max(sent)));
        Some(later)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn request(is_write: bool, value: &str, sent: usize, answered: Option<usize>) -> Request<'_> {
        Request { sent, answered, is_write, value: Some(value) }
    }

    #[test]
    fn a_write_has_one_instant_however_long_it_takes() {
        let mut requests = vec![
            request(true, "1", 0, Some(5)),
            request(false, "1", 1, Some(2)),
            request(true, "2", 3, Some(4)),
            request(false, "1", 6, Some(7)),
        ];
        let order = vec![(0, 0), (1, 1), (2, 3)];
        assert_eq!(find(&requests, true), Instants { order, impossible: vec![3] });
        // Without the first read, the slow write may take effect last.
        requests.remove(1);
        let order = vec![(1, 3), (0, 3), (2, 6)];
        assert_eq!(find(&requests, true), Instants { order, impossible: vec![] });
    }

    #[test]
    fn a_write_without_an_answer_takes_effect_only_if_a_read_needs_it() {
        let requests = [request(true, "1", 0, None), request(false, "1", 1, Some(2))];
        assert_eq!(find(&requests[..1], true).order, []);
        assert_eq!(find(&requests, true).order, [(0, 0), (1, 1)]);
    }

    #[test]
    fn the_first_read_of_a_shortened_history_may_find_any_value() {
        let requests = [request(false, "1", 0, Some(1)), request(false, "2", 2, Some(3))];
        assert_eq!(find(&requests, true).impossible, [0, 1]);
        assert_eq!(find(&requests, false).impossible, [1]);
    }
}
