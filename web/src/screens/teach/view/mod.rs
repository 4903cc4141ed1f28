//! Teach: the sheets and the ready weeks, and beside them the open sheet.
//!
//! - `item`: an item's row, and its fields.

mod item;

use lockstep_core::list::{MAX_NAME_CHARS, MAX_TEXT_CHARS, Points, Target};
use yew::prelude::*;

use crate::screens::catalogue::{BODY, for_sheets};
use crate::screens::list::words;
use crate::screens::practice::Stage;
use crate::screens::question::staged::Staged;
use crate::screens::screen::Screen;
use crate::screens::student::view::copied_link;
use crate::screens::teach::stored::Sheet;
use crate::screens::teach::{Action, FIELD, NEW, Teach, Trouble, UNDO, WEEK};
use crate::shared::ui::dropdown::Dropdown;
use crate::shared::ui::{Page, inputs, manual};
use crate::shared::words::{Language, say, sentences, tr};

/// The parts that the rest of the page gives.
pub(crate) struct Additions<'a> {
    /// The open sheet's questions.
    pub(crate) staged: &'a [Staged],
    pub(crate) draw: &'a dyn Fn(&Stage) -> Html,
    /// The button that opens a file.
    pub(crate) open_file: Html,
    /// The page's own address, without a fragment.
    pub(crate) address: &'a str,
    pub(crate) notice: Html,
}

/// Draws everything below the bar.
pub(crate) fn view(teach: &Teach, page: &Page<Action>, added: &Additions<'_>) -> Html {
    let (language, list) = (page.language, teach.list());
    let rows = list.items.iter().enumerate().map(|it| item::row(teach, it, page, added));
    let drop = teach.dragged.map(|_| page.on::<PointerEvent>(Action::Drag(None)));
    let sheets = tr!(language, "My sheets");
    html! {
        <main class="finder teach">
            <nav aria-label={sheets}>
                <div class="teach-column">{ shelf(teach, language, added) }</div>
                <Dropdown class="teach-menu" label={Html::from(sheets)}>
                    { shelf(teach, language, added) }
                </Dropdown>
            </nav>
            <div class="finder-body">
                <div id={BODY} tabindex="-1">
                    { head(teach, page) }
                    { news(teach, page, added.address) }
                    <section
                        class="card teach-sheet"
                        aria-label={words::name(language, &list.name).to_owned()}
                    >
                        <ol
                            onpointerup={drop.clone()}
                            onpointercancel={drop.clone()}
                            onpointerleave={drop}
                        >
                            { for rows }
                        </ol>
                        { adding(teach, page) }
                    </section>
                    { foot(teach, page) }
                </div>
            </div>
            { added.notice.clone() }
        </main>
    }
}

fn button(page: &Page<Action>, class: &'static str, label: &str, action: Action) -> Html {
    html! { <button type="button" {class} onclick={page.once(action)}>{ label }</button> }
}

/// Draws the links to all sheets and ready weeks.
fn shelf(teach: &Teach, language: Language, added: &Additions<'_>) -> Html {
    let address = |name: &str| format!("#{}", Screen::Teach(name.to_owned()).fragment());
    let link = |name: &str, content: Html| {
        let current =
            (name == teach.id || teach.address.as_deref() == Some(name)).then_some("page");
        html! { <li key={name}><a href={address(name)} aria-current={current}>{ content }</a></li> }
    };
    let mut sheets = Vec::from_iter(&teach.sheets.all);
    sheets.sort_by_key(|sheet| &sheet.id);
    let sheet = |Sheet { id, list, is_earlier, .. }: &Sheet| {
        let note =
            is_earlier.then(|| html! { <small>{ tr!(language, "An earlier version") }</small> });
        link(id, html! { <><bdi>{ words::name(language, &list.name) }</bdi>{ " " }{ note }</> })
    };
    let week = |(number, name): (usize, &str)| {
        link(&format!("{WEEK}{number}"), html! { <><b>{ number }</b>{ " " }{ name }</> })
    };
    html! {
        <>
            <h2>{ tr!(language, "My sheets") }</h2>
            <ul>{ for sheets.into_iter().map(sheet) }</ul>
            <div class="list-buttons">
                <a class="button" href={address(NEW)}>{ tr!(language, "New sheet") }</a>
                { added.open_file.clone() }
            </div>
            <h2>{ tr!(language, "Ready weeks") }</h2>
            <small>{ tr!(language, "Copy one, and make it yours") }</small>
            <ul class="teach-weeks">
                { for (1..).zip(for_sheets::week_names(language)).map(week) }
            </ul>
        </>
    }
}

/// Draws the sheet's name and text, and the ways to hand it out.
fn head(teach: &Teach, page: &Page<Action>) -> Html {
    let (language, list) = (page.language, teach.list());
    let text = tr!(language, "Your words to the class");
    html! {
        <header>
            <div>
                <input
                    class="teach-name"
                    autocomplete="off"
                    aria-label={tr!(language, "Name of the sheet")}
                    placeholder={tr!(language, "Name it: Week 6")}
                    maxlength={MAX_NAME_CHARS.to_string()}
                    value={list.name.clone()}
                    oninput={inputs::typed(page.dispatch.reform(Action::Name))}
                />
                <textarea
                    rows="1"
                    aria-label={text}
                    placeholder={text}
                    maxlength={MAX_TEXT_CHARS.to_string()}
                    value={list.text.clone()}
                    oninput={inputs::typed(page.dispatch.reform(Action::Text))}
                />
            </div>
            <div class="list-buttons">
                if !list.items.is_empty() {
                    <Dropdown class="teach-print" label={Html::from(tr!(language, "Print"))}>
                        { button(
                            page,
                            "button",
                            tr!(language, "Without the key"),
                            Action::Print(false),
                        ) }
                        { button(
                            page,
                            "button",
                            tr!(language, "With the key"),
                            Action::Print(true),
                        ) }
                    </Dropdown>
                }
                if list.tasks().next().is_some() {
                    { button(page, "button", tr!(language, "Mark a class"), Action::Mark) }
                } else {
                    <a class="button" href={format!("#{}", Screen::Marking.fragment())}>
                        { tr!(language, "Mark a class") }
                    </a>
                }
                if !list.items.is_empty() {
                    { button(
                        page,
                        "primary",
                        tr!(language, "Copy the students' link"),
                        Action::CopyLink,
                    ) }
                }
            </div>
        </header>
    }
}

/// Draws the copied link, the offer of a ready week, and what has gone wrong with the whole sheet.
fn news(teach: &Teach, page: &Page<Action>, address: &str) -> Html {
    let (language, stored) = (page.language, teach.sheets.get(&teach.id));
    let trouble = match &teach.trouble {
        Some(Trouble::Flawed(index, flaw)) => Some(flaw.sentence(index + 1, language)),
        Some(Trouble::NoSheet) => Some(say!(
            language,
            "This browser does not have that sheet. Open its file, or begin a new one."
        )),
        _ => stored.filter(|sheet| sheet.is_unsaved).map(|_| {
            say!(
                language,
                "This browser does not keep the sheet. Save it with the key before you leave."
            )
        }),
    };
    let week = teach.address.as_ref().and_then(|name| name.strip_prefix(WEEK)?.parse().ok());
    html! {
        <div class="teach-news" role="status">
            if let Some(trouble) = trouble {
                <p class="list-trouble">{ trouble }</p>
            }
            if let Some(books) = week.and_then(|number| for_sheets::books(number, language)) {
                <p class="list-buttons">
                    { button(
                        page,
                        "button strong",
                        tr!(language, "Copy to my sheets"),
                        Action::Keep,
                    ) }
                    <small>{ books }</small>
                </p>
            }
            if let Some(link) = &teach.copied {
                <p class="list-buttons">
                    { tr!(language, "Copied:") }{ copied_link(language, address, link) }
                </p>
            }
        </div>
    }
}

/// Draws the field and the buttons that add an item, and the total.
fn adding(teach: &Teach, page: &Page<Action>) -> Html {
    let (language, (text, found)) = (page.language, &teach.search);
    let label = tr!(language, "Add a chapter, story, exercise or link");
    let total: Points = teach.list().tasks().map(|(_, item)| item.points).sum();
    let result = |(index, target): (usize, &Target)| {
        html! {
            <li key={target.fragment()}>
                <button onclick={page.once(Action::Add(index))}>
                    { words::title(language, target) }
                    { " " }
                    <small>{ words::kind(language, target) }</small>
                </button>
            </li>
        }
    };
    let removed = teach.removed.last().map(|(_, item)| words::item(language, item));
    html! {
        <>
            <div class="teach-adding">
                <form onsubmit={page.submit(Action::Add(0))}>
                    <input
                        id={FIELD}
                        class="field"
                        required=true
                        autocomplete="off"
                        spellcheck="false"
                        aria-label={label}
                        placeholder={label}
                        value={text.clone()}
                        oninput={inputs::typed(page.dispatch.reform(Action::Search))}
                    />
                    if found.is_empty() && !text.is_empty() {
                        <button class="button strong">{ tr!(language, "Add") }</button>
                    }
                </form>
                { button(
                    page,
                    "list-text-button",
                    tr!(language, "Write a question"),
                    Action::AddQuestion,
                ) }
                { button(
                    page,
                    "list-text-button",
                    tr!(language, "Add problems"),
                    Action::AddProblems,
                ) }
                <p>
                    { tr!(language, "Total", context = "of points") }
                    { " " }
                    <b>{ total.to_string() }</b>
                </p>
            </div>
            <div class="teach-news" role="status">
                if let Some(Trouble::Refused(refusal)) = &teach.trouble {
                    <p class="list-trouble">{ words::refusal(language, refusal) }</p>
                }
                if let Some(title) = removed {
                    <p class="list-buttons">
                        <bdi>{ say!(language, "Removed “{title}”.") }</bdi>
                        <button id={UNDO} class="button" onclick={page.once(Action::Undo)}>
                            { tr!(language, "Undo") }
                        </button>
                    </p>
                }
            </div>
            <ul class="teach-found">{ for found.iter().enumerate().map(result) }</ul>
        </>
    }
}

fn foot(teach: &Teach, page: &Page<Action>) -> Html {
    let language = page.language;
    let open = tr!(
        language,
        "The link holds no key. But anyone can play your runs, so this is homework, and no exam."
    );
    let ask = tr!(
        language,
        "To ask about your own logs or messages, set them up in the laboratory with My example, \
         and press Ask. The real code answers.",
    );
    html! {
        <footer>
            <p>{ sentences([ask, open]) }</p>
            <div class="list-buttons">
                if !teach.list().items.is_empty() {
                    { button(
                        page,
                        "list-text-button",
                        tr!(language, "Open as a student"),
                        Action::OpenAsStudent,
                    ) }
                    { button(
                        page,
                        "list-text-button",
                        tr!(language, "Save with the key"),
                        Action::Save,
                    ) }
                }
                if !teach.id.is_empty() {
                    { button(
                        page,
                        "list-text-button",
                        tr!(language, "Delete this sheet"),
                        Action::Delete,
                    ) }
                }
                { manual::link(language, tr!(language, "How sheets work"), "sheets.html") }
            </div>
        </footer>
    }
}
