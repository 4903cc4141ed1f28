//! The macro that finds the variables of a text's placeholders. `format!` cannot serve, because a
//! translation arrives while the page runs.

use lockstep_translations::placeholders::names;
use proc_macro::{Delimiter, Group, Ident, Punct, Spacing, TokenStream, TokenTree};

/// Expands string literals to an array with a reference to the variable of each placeholder:
/// `values!("{a} of {b}")` becomes `[&a, &b]`.
#[proc_macro]
pub fn values(literals: TokenStream) -> TokenStream {
    TokenTree::from(Group::new(Delimiter::Bracket, references(literals))).into()
}

fn references(literals: TokenStream) -> TokenStream {
    let punctuation = |sign| TokenTree::from(Punct::new(sign, Spacing::Alone));
    let mut all = TokenStream::new();
    for token in literals {
        match token {
            // A `macro_rules!` macro wraps each literal in an invisible group.
            TokenTree::Group(group) => all.extend(references(group.stream())),
            TokenTree::Literal(literal) => {
                // The braces of an escape such as `\u{a0}` hold no placeholder.
                for name in names(&literal.to_string().replace("\\u{", "")) {
                    // With the literal's span, the name is looked up in the caller's scope.
                    let variable = Ident::new(name, literal.span());
                    all.extend([punctuation('&'), variable.into(), punctuation(',')]);
                }
            }
            TokenTree::Ident(_) | TokenTree::Punct(_) => {}
        }
    }
    all
}
