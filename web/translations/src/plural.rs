//! The evaluator for the header `Plural-Forms`, whose rule is an expression of C in the count `n`.

use crate::table::LISTED_COUNTS;

/// The binary operators, from the loosest to the tightest. Within a level, the longer come first.
const LEVELS: [&[&str]; 6] =
    [&["||"], &["&&"], &["==", "!="], &["<=", ">=", "<", ">"], &["+", "-"], &["*", "/", "%"]];

/// The longest rule, which also bounds the recursion. That of Arabic has about 80 characters.
const MAX_RULE_BYTES: usize = 500;

/// A language's plural rule.
#[derive(Debug)]
pub(crate) struct Forms {
    /// The number of forms.
    pub(crate) count: usize,
    /// The form of each listed count, as one digit.
    pub(crate) digits: String,
}

impl Forms {
    /// Reads a header such as `nplurals=2; plural=(n != 1);`.
    pub(crate) fn parse(header: &str) -> Option<Self> {
        let header: String = header.split_whitespace().collect();
        let (count, rule) = header.strip_prefix("nplurals=")?.split_once(";plural=")?;
        let count = count.parse().ok().filter(|count| (1..=9).contains(count))?;
        let rule = Some(rule.trim_end_matches(';')).filter(|rule| rule.len() <= MAX_RULE_BYTES)?;
        let digit = |n| {
            let mut evaluator = Evaluator { rest: rule, n };
            let form = evaluator.conditional().filter(|_| evaluator.rest.is_empty())?;
            char::from_digit(form.try_into().ok()?, 10).filter(|_| form < count as u64)
        };
        Some(Self { count, digits: (0..LISTED_COUNTS).map(digit).collect::<Option<_>>()? })
    }

    /// Tells whether at most one count has this form, as 1 has the English singular.
    pub(crate) fn is_for_one_count(&self, form: usize) -> bool {
        self.digits.bytes().filter(|digit| usize::from(digit - b'0') == form).count() <= 1
    }
}

/// A recursive-descent evaluator. Its methods return `None` for a syntax error.
struct Evaluator<'a> {
    rest: &'a str,
    n: u64,
}

impl Evaluator<'_> {
    fn takes(&mut self, token: &str) -> bool {
        self.rest.strip_prefix(token).map(|rest| self.rest = rest).is_some()
    }

    fn conditional(&mut self) -> Option<u64> {
        let condition = self.binary(0)?;
        if !self.takes("?") {
            return Some(condition);
        }
        let then = self.conditional().filter(|_| self.takes(":"))?;
        let otherwise = self.conditional()?;
        Some(if condition != 0 { then } else { otherwise })
    }

    fn binary(&mut self, level: usize) -> Option<u64> {
        let Some(operators) = LEVELS.get(level) else { return self.operand() };
        let mut left = self.binary(level + 1)?;
        while let Some(operator) = operators.iter().find(|operator| self.takes(operator)) {
            let right = self.binary(level + 1)?;
            left = match *operator {
                "||" => u64::from(left != 0 || right != 0),
                "&&" => u64::from(left != 0 && right != 0),
                "==" => u64::from(left == right),
                "!=" => u64::from(left != right),
                "<=" => u64::from(left <= right),
                ">=" => u64::from(left >= right),
                "<" => u64::from(left < right),
                ">" => u64::from(left > right),
                "+" => left.wrapping_add(right),
                "-" => left.wrapping_sub(right),
                "*" => left.wrapping_mul(right),
                "/" => left.checked_div(right)?,
                _ => left.checked_rem(right)?,
            };
        }
        Some(left)
    }

    fn operand(&mut self) -> Option<u64> {
        if self.takes("n") {
            Some(self.n)
        } else if self.takes("!") {
            self.operand().map(|value| u64::from(value == 0))
        } else if self.takes("(") {
            self.conditional().filter(|_| self.takes(")"))
        } else {
            let rest = self.rest.trim_start_matches(|letter: char| letter.is_ascii_digit());
            let digits = &self.rest[..self.rest.len() - rest.len()];
            self.rest = rest;
            digits.parse().ok()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn first_forms(header: &str) -> String {
        Forms::parse(header).expect(header).digits[..26].to_owned()
    }

    #[test]
    fn the_rules_of_chinese_english_polish_and_arabic_are_evaluated() {
        assert_eq!(first_forms("nplurals=1; plural=0;"), "0".repeat(26));
        assert_eq!(first_forms("nplurals=2; plural=(n != 1)"), format!("10{}", "1".repeat(24)));
        let polish = "nplurals=3; plural=n==1 ? 0 : n%10>=2 && n%10<=4 && (n%100<10 || n%100>=20) \
                      ? 1 : 2;";
        assert_eq!(first_forms(polish), "20111222222222222222221112");
        let arabic = "nplurals=6; plural=n==0 ? 0 : n==1 ? 1 : n==2 ? 2 : n%100>=3 && n%100<=10 \
                      ? 3 : n%100>=11 ? 4 : 5;";
        assert_eq!(first_forms(arabic), "01233333333444444444444444");
    }

    #[test]
    fn a_wrong_rule_is_refused() {
        let deep = format!("{}n", "(".repeat(100_000));
        for rule in ["", "n", "(n != 1", "n != 1)", "n % 0", "n ? 1", "EXPRESSION", &deep] {
            assert!(Forms::parse(&format!("nplurals=2; plural={rule};")).is_none(), "{rule}");
        }
        assert!(Forms::parse("nplurals=INTEGER; plural=0;").is_none());
    }
}
