//! From a file's text to a tree of values.
//!
//! Files are JSON as people write it: with comments, commas after the last item, names without
//! quotes, single quotes, and numbers as JSON5 has them. What could be read in two ways is refused:
//! without a comma `05` would be two numbers, a backslash before any letter would vanish, and a
//! text without its closing quote would swallow the next lines.

use std::borrow::Cow;

use jsonc_parser::ast::Value;
use jsonc_parser::errors::{ParseError, ParseErrorKind as Kind};
use jsonc_parser::tokens::Token;
use jsonc_parser::{
    CollectOptions, ParseOptions, ParseStringErrorKind, Scanner, ScannerOptions, parse_to_ast,
};

use super::place::position;
use crate::{ErrorKind, InputError, Syntax};

/// How deep brackets may stand in each other. A scenario needs eight levels; the parser calls
/// itself for each, and the stack of a worker in a browser is small.
const DEEPEST: usize = 64;

/// The mark of Markdown around what is no prose.
const FENCE: &str = "```";

/// A text without the fence that comes along when it is copied from a page or a chat. There are
/// spaces in its place, so that everything else keeps its own.
pub(super) fn without_fence(text: &str) -> Cow<'_, str> {
    let start = text.len() - text.trim_start().len();
    if !text[start..].starts_with(FENCE) {
        return text.into();
    }
    let inner = text[start..].find('\n').map_or(text.len(), |length| start + length);
    let end = text.trim_end().strip_suffix(FENCE).map_or(text.len(), str::len).max(inner);
    format!("{}{}{}", &text[..start], " ".repeat(inner - start), &text[inner..end]).into()
}

/// Escapes the tabs and other control characters within strings, which the parser would refuse.
/// Code in a file is often indented with tabs. Line endings stay, and so remain errors.
pub(super) fn with_escaped_tabs(text: &str) -> Cow<'_, str> {
    let is_control = |letter: char| letter < ' ' && !matches!(letter, '\n' | '\r');
    if !text.contains(is_control) {
        return text.into();
    }
    let blanked = text.replace(is_control, " ");
    let (mut scanner, mut escaped, mut copied) = (scanner(&blanked), String::new(), 0);
    while let Ok(Some(token)) = scanner.scan() {
        if matches!(token, Token::String(_)) {
            let start = scanner.token_start();
            for (at, control) in text[start..scanner.token_end()].match_indices(is_control) {
                escaped +=
                    &format!("{}\\u{:04x}", &text[copied..start + at], control.as_bytes()[0]);
                copied = start + at + 1;
            }
        }
    }
    (escaped + &text[copied..]).into()
}

fn scanner(text: &str) -> Scanner<'_> {
    let options =
        ScannerOptions { allow_extended_string_escapes: false, ..ScannerOptions::default() };
    Scanner::new(text, &options)
}

/// The value that a text holds.
pub(super) fn parse(text: &str) -> Result<Value<'_>, InputError> {
    let problem = |(syntax, start)| {
        InputError::new("file", ErrorKind::NotJson(syntax)).at(position(text, start))
    };
    check_tokens(text).map_err(problem)?;
    let options = ParseOptions {
        allow_missing_commas: false,
        allow_extended_string_escapes: false,
        ..ParseOptions::default()
    };
    let parsed = parse_to_ast(text, &CollectOptions::default(), &options);
    let parsed = parsed.map_err(|error| problem(explained(text, &error)))?;
    parsed.value.ok_or_else(|| problem((Syntax::Empty, 0)))
}

/// Finds what the parser would not, or would place elsewhere: brackets that are nested too deep,
/// and texts that go on over the end of their line.
fn check_tokens(text: &str) -> Result<(), (Syntax, usize)> {
    let mut scanner = scanner(text);
    let mut depth = 0_usize;
    while let Some(token) = scanner.scan().map_err(|error| match error.kind() {
        Kind::String(ParseStringErrorKind::UnexpectedControlCharacter) => {
            (Syntax::OpenText, scanner.token_start())
        }
        _ => explained(text, &error),
    })? {
        let start = scanner.token_start();
        match token {
            Token::OpenBrace | Token::OpenBracket => depth += 1,
            Token::CloseBrace | Token::CloseBracket => depth = depth.saturating_sub(1),
            _ => {}
        }
        if depth > DEEPEST {
            return Err((Syntax::TooDeep, start));
        }
    }
    Ok(())
}

/// What is wrong in our words, and where it begins.
fn explained(text: &str, error: &ParseError) -> (Syntax, usize) {
    let range = error.range();
    let syntax = match error.kind() {
        Kind::UnterminatedObject => Syntax::OpenObject,
        Kind::UnterminatedArray => Syntax::OpenList,
        Kind::UnterminatedCommentBlock => Syntax::OpenComment,
        Kind::String(ParseStringErrorKind::UnterminatedStringLiteral) => Syntax::OpenText,
        Kind::String(_) => Syntax::Escape,
        // A zero before other digits counts as a number of its own.
        Kind::ExpectedComma
            if text[range.start..].starts_with(|next: char| next.is_ascii_digit()) =>
        {
            Syntax::Number
        }
        Kind::ExpectedComma => Syntax::Comma,
        Kind::ExpectedColonAfterObjectKey => Syntax::Colon,
        Kind::ExpectedObjectValue => Syntax::Value,
        Kind::ExpectedDigit
        | Kind::ExpectedDigitFollowingNegativeSign
        | Kind::ExpectedPlusMinusOrDigitInNumberLiteral => Syntax::Number,
        Kind::MultipleRootJsonValues => Syntax::More,
        Kind::UnexpectedWord | Kind::UnexpectedToken => return unexpected(text, range.start),
        _ if text[..range.start].trim_end().ends_with(':') => Syntax::Value,
        _ => Syntax::Unexpected,
    };
    (syntax, range.start)
}

/// What somebody most likely meant who wrote something that cannot stand there.
fn unexpected(text: &str, start: usize) -> (Syntax, usize) {
    let rest = &text[start..];
    let is_of_word = |letter: char| letter.is_alphanumeric() || "_-.$".contains(letter);
    let word = rest.find(|letter| !is_of_word(letter)).unwrap_or(rest.len());
    let after = rest[word..].trim_start().chars().next();
    if rest.starts_with(['“', '”', '„', '‘', '’']) {
        (Syntax::CurlyQuote, start)
    } else if ["true", "false", "null", "none"].contains(&&*rest[..word].to_lowercase()) {
        (Syntax::Capital, start)
    } else if word > 0 && after.is_none_or(|letter| ",]}/".contains(letter)) {
        (Syntax::Unquoted, start)
    } else {
        (Syntax::Unexpected, start + word)
    }
}
