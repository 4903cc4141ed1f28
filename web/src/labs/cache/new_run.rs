//! What the form of a new run asks about a cache: how many nodes there are and how they talk, how
//! coherence is kept, and what processors do.

use lockstep_core::labs::cache::protocol::table::Interconnect;
use lockstep_core::labs::cache::protocol::workload::Pattern;
use yew::prelude::*;

use crate::labs::cache::form::{CacheBlank, CacheForm};
use crate::player::interventions::numbers;
use crate::tools::new_run::lab::Parts;
use crate::tools::new_run::view::choice;

impl Parts<'_> {
    /// What only cache labs have.
    pub(crate) fn cache(&self) -> Html {
        let Some(cache) = self.new_run.own::<CacheForm>() else { return Html::default() };
        let language = self.page.language;
        let is_wrong = |blank: &CacheBlank| cache.number(*blank).is_err();
        // How many homes there are has no meaning on a bus.
        let counts = || {
            let all = CacheBlank::STRUCTURE.into_iter();
            all.filter(|blank| !(cache.is_bus() && *blank == CacheBlank::Homes))
        };
        let built = counts().any(|blank| is_wrong(&blank));
        let (own, kept) = (self.new_run.own_settings.iter(), self.new_run.is_own_wrong());
        let asked = || {
            let all = CacheBlank::WORKLOAD.into_iter();
            all.filter(|blank| blank.is_of(cache.pattern))
        };
        let works = asked().any(|blank| is_wrong(&blank));
        html! {
            <>
                <details key="caches" open=true>
                    <summary class={built.then_some("wrong")}>{ language.cache_lab() }</summary>
                    <div class="numbers-form">
                        { for counts().map(|blank| self.cache_number(cache, blank)) }
                        { self.interconnect(cache) }
                        { self.transport() }
                        { self.reliable_links(cache) }
                    </div>
                </details>
                <details key="protocol" open=true>
                    <summary class={kept.then_some("wrong")}>{ language.cache_protocol() }</summary>
                    <div class="numbers-form">
                        { for own.map(|(setting, _)| self.setting(*setting)) }
                    </div>
                </details>
                <details key="workload" open=true>
                    <summary class={works.then_some("wrong")}>
                        { language.cache_workload() }
                    </summary>
                    <div class="numbers-form">
                        { self.pattern(cache) }
                        { for asked().map(|blank| self.cache_number(cache, blank)) }
                    </div>
                </details>
            </>
        }
    }

    /// A number that only cache labs have.
    fn cache_number(&self, cache: &CacheForm, number: CacheBlank) -> Html {
        let language = self.page.language;
        let [words, effect] = language.cache_number(number);
        let (blank, name) = (number.blank(), number.name());
        let about = format!("about-{name}");
        let fault = cache.number(number).err();
        let set = self.type_cache(move |cache, text| cache.type_number(number, text));
        let named = Some((name.to_owned(), about.clone()));
        let control = numbers::number(language, blank, cache.text(number), fault, named, set);
        let fault = self.fault(blank, fault);
        let (low, high) = blank.bounds();
        let effect = language.with_aside(&effect, &language.bounds(blank.measure(), low, high));
        self.described(about, words, control, (fault, None), effect)
    }

    fn interconnect(&self, cache: &CacheForm) -> Html {
        let language = self.page.language;
        let [name, effect] = language.interconnect();
        let kinds = [Interconnect::Directory, Interconnect::Bus];
        let option = |one| (language.interconnect_kind(one), one == cache.interconnect);
        let options = kinds.map(option);
        let set = self.type_cache(move |cache, text| {
            cache.interconnect = kinds[usize::from(text == "1")];
        });
        let control = choice("interconnect", &options, set);
        self.described("about-interconnect".to_owned(), name, control, (None, None), effect.into())
    }

    fn reliable_links(&self, cache: &CacheForm) -> Html {
        let [name, effect] = self.page.language.reliable_links();
        let about = "about-reliable-links".to_owned();
        let change = self.change(|new_run, input| {
            new_run.change_own(|cache: &mut CacheForm| cache.reliable = input.checked());
        });
        let control = html! {
            <input
                type="checkbox"
                name="reliable_links"
                aria-describedby={about.clone()}
                checked={cache.reliable}
                oninput={change}
            />
        };
        self.described(about, name, control, (None, None), effect.to_owned())
    }

    fn pattern(&self, cache: &CacheForm) -> Html {
        let language = self.page.language;
        let name = language.pattern_row();
        let options = Pattern::ALL.map(|one| (language.pattern(one), one == cache.pattern));
        let set = self.type_cache(|cache, text| {
            let chosen = text.parse().ok().and_then(|place: usize| Pattern::ALL.get(place));
            cache.pattern = chosen.copied().unwrap_or_default();
        });
        let effect = language.pattern_effect(cache.pattern);
        let control = choice("pattern", &options, set);
        self.described("about-pattern".to_owned(), name, control, (None, None), effect.into())
    }

    /// Changes what only cache labs have by a text.
    fn type_cache(&self, set: impl Fn(&mut CacheForm, String) + 'static) -> Callback<String> {
        self.set(move |new_run, text| {
            new_run.change_own(|cache: &mut CacheForm| set(cache, text));
        })
    }
}
