//! The price tags of machines and shops, which are their caches' copies.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::cache::view::CopyView;
use lockstep_core::labs::system::timing::Stage;
use lockstep_core::scenario::show::Element;

use crate::labs::system::geometry::LINE;
use crate::labs::system::pictures;
use crate::labs::system::view::picture::Picture;
use crate::labs::system::view::shelves::{COUNT, MAX_SHOWN};
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, Role, disc, group, list, path};
use crate::shared::words::number::{real, tenths};
use crate::shared::words::{say, tr};

impl Picture<'_> {
    /// Returns a node's copy of an item's price, unless it is invalid.
    pub(super) fn copy(&self, node: usize, item: usize) -> Option<&CopyView> {
        let mut copies = self.system.cache.caches.get(node).filter(|it| it.up)?.copies.iter();
        copies.find(|copy| usize::from(copy.line) == item && !copy.state.starts_with('I'))
    }

    /// Draws a price tag in the colour of its MESI state, with the price if there is room.
    pub(super) fn tag(&self, copy: Option<&CopyView>, area: Area) -> Item {
        let (class, letter) = match copy.and_then(|copy| copy.state.get(..1)) {
            Some("M") => ("st-m", "M"),
            Some("E") => ("st-e", "E"),
            Some("S") => ("st-s", "S"),
            _ => ("is-invalid", "I"),
        };
        let price = copy.and_then(|copy| copy.words.first()).map(ToString::to_string);
        self.tag_with(class, letter, price, area)
    }

    fn tag_with(
        &self,
        class: &'static str,
        letter: &str,
        mut price: Option<String>,
        area: Area,
    ) -> Item {
        let too_long = price.take_if(|price| !Font::BOLD.fits(price, area.width));
        let cut = 0.24 * area.height.min(area.width);
        let [x, y, side, top, cut] =
            [area.left, area.bottom(), area.height - cut, area.width - 2.0 * cut, cut].map(tenths);
        let outline = format!("M{x} {y}v-{side}l{cut}-{cut}h{top}l{cut} {cut}v{side}z");
        let has_hole = area.height > 35.0;
        let at = area.centre().shifted(0.0, if has_hole { 4.0 } else { 0.5 });
        // Beside a price, an unexplained letter would read as a currency.
        let letter = self.shown.run.draws(Element::States).then_some(letter);
        let letter = letter.filter(|_| pictures::knows_states(self.shown.run));
        let lift = if price.is_some() && letter.is_some() { 6.0 } else { 0.0 };
        let parts = [
            path("", outline).filling(area).role(Role::Sign),
            has_hole.then(|| disc("tag-hole", Point::new(at.x, area.top + 5.5), 1.8)).into(),
            letter.map(|it| self.word("", at.shifted(0.0, -lift), Font::PLAIN, it)).into(),
            price.map(|price| self.word("", at.shifted(0.0, lift), Font::BOLD, &price)).into(),
            too_long.map(|price| self.left_out(&price)).into(),
        ];
        group("price-tag", parts).class(class)
    }

    /// Tells whether the picture stands in for the cache's own, and so shows homes and leases.
    fn is_about_cache(&self) -> bool {
        pictures::replaces_cache(self.shown.run)
    }

    /// Says that a shop's copy is stale, or for how long a lease lets the only shop use it.
    pub(super) fn validity(&self, node: usize, copy: &CopyView, line: Area) -> Option<Item> {
        let (language, cache, font) = (self.language, &self.system.cache, Font::PLAIN.start());
        if copy.stale.contains(&true) {
            return Some(self.text("bad", line, font, &[tr!(language, "stale")]));
        }
        let has_lease = self.is_about_cache() && self.shown.run.session.names().producers == 1;
        let home = cache
            .lines
            .get(self.item)?
            .home
            .filter(|_| has_lease && self.shown.run.draws(Element::Leases))?;
        let lease =
            cache.caches[node].leases.iter().find(|it| it.home == home && it.left_us > 0)?;
        let left = language.duration(lease.left_us);
        Some(self.text("minor", line, font, &[&say!(language, "lease: {left} left")]))
    }

    /// Draws the machine's copies of the first prices and of the order's.
    pub(super) fn tags(&self, index: usize, area: Area) -> Item {
        if !self.view.servers[index].up {
            return self.lost_cache(index, area);
        }
        let stock = &self.system.shop.stock;
        let count = stock.len().min(MAX_SHOWN);
        let item = |nth: usize| if nth + 1 == count { nth.max(self.item) } else { nth };
        let is_hidden = |other: &usize| (0..count).all(|nth| item(nth) != *other);
        let hidden = (0..stock.len()).filter(is_hidden).filter_map(|it| self.copy(index, it));
        let has_count = stock.len() > count && area.width > 100.0;
        let pitch = (area.width - if has_count { COUNT } else { 0.0 }) / real(count.max(2) as u64);
        let copies = || (0..count).map(|nth| self.copy(index, item(nth)));
        let has_others = copies().flatten().any(|copy| usize::from(copy.line) != self.item);
        let remark = self.remark(index, area).filter(|_| !has_others);
        // Beside a spine, there is room for one name: that of the order's item, if it has a tag.
        let lines = copies().flatten().map(|copy| copy.line).filter(|_| self.plan.spine.is_some());
        let only = lines.max_by_key(|line| usize::from(*line) == self.item);
        let tag = |(nth, copy): (u8, Option<&CopyView>)| {
            let place = Area { left: area.left + pitch * f64::from(nth), width: pitch, ..area };
            let named =
                copy.filter(|copy| remark.is_none() && only.is_none_or(|it| it == copy.line));
            let name = named.map_or("", |it| self.language.item(&stock[usize::from(it.line)].name));
            // Names are wider than narrow tags. One alone stays within the card, and several spread
            // to the right.
            let below = if only.is_some() {
                let width = Font::PLAIN.width(name).min(area.width);
                let left = (place.middle() - width / 2.0).min(area.right() - width).max(area.left);
                Area { left, width, ..area }
            } else {
                place.shifted((32.0 - pitch).max(0.0) * f64::from(nth), 0.0)
            };
            let shape = Area::around(place.centre(), (pitch.min(36.0) - 2.0, place.height));
            let tag = if copy.is_some() || self.shown.run.draws(Element::States) {
                self.tag(copy, shape)
            } else if item(nth.into()) == self.item && self.has_served(index) {
                // The home has only passed the price on, so its tag is an outline.
                let price = self.order.and_then(|order| order.price).map(|it| it.to_string());
                self.tag_with("is-invalid", "", price, shape)
            } else {
                Item::default()
            };
            list([tag, self.label("", below, Font::PLAIN, &[name])])
        };
        let more = self.more(area, area.left + pitch * real(count as u64), hidden.count());
        let tags = list((0..).zip(copies()).map(tag));
        group("price-tags", [tags, remark.into(), more])
    }

    /// Says which price a machine is trying to set, or that it is the home of the order's price.
    fn remark(&self, index: usize, area: Area) -> Option<Item> {
        let (language, cache) = (self.language, &self.system.cache.caches[index]);
        let write = cache.operation.as_ref().and_then(|it| it.operation.strip_prefix("write "));
        if let Some((_, price)) = write.and_then(|it| it.split_once(' '))
            && self.is_about_cache()
        {
            let (said, short) = (say!(language, "wants {price}"), format!("{price}?"));
            return Some(self.label("busy", area, Font::BOLD, &[&said, &short]));
        }
        let item = language.item(&self.system.shop.stock[self.item].name);
        let (said, short) = (say!(language, "home of {item}"), tr!(language, "home"));
        (self.is_home(index, self.item) && (self.has_served(index) || self.is_about_cache()))
            .then(|| self.label("minor", area, Font::PLAIN, &[&said, short]))
    }

    /// Tells whether a machine has served the order's price without a copy of its own.
    fn has_served(&self, index: usize) -> bool {
        let node = Some(self.view.servers[index].node);
        self.copy(index, self.item).is_none()
            && self.order.is_some_and(|order| order.route.node(Stage::Price) == node)
    }

    fn is_home(&self, index: usize, item: usize) -> bool {
        let home = NodeName::Home(self.view.servers[index].node.0 + 1);
        self.system.cache.lines.get(item).is_some_and(|line| line.home == Some(home))
    }

    /// Names a price that only a stopped machine had, and one whose home is still there.
    fn lost_cache(&self, index: usize, area: Area) -> Item {
        let (cache, name) = (&self.system.cache, self.view.servers[index].name);
        let losses = || cache.homes.iter().flat_map(|home| &home.losses);
        let items = || self.system.shop.stock.iter().zip(&cache.lines).enumerate();
        let lost = items().find(|(_, (_, line))| {
            line.owner == Some(name) || losses().any(|it| it.node == name && it.line == line.name)
        });
        // A story is about one item at a time.
        let matters = |item: usize| item == self.item || !self.shown.run.is_told();
        let homed = items().find(|(item, _)| matters(*item) && self.is_home(index, *item));
        let [lost, homed] =
            [lost, homed].map(|it| it.map(|(_, (item, _))| self.language.item(&item.name)));
        let short = tr!(self.language, "lost?");
        let lost = lost.map(|item| ("bad", say!(self.language, "{item}: lost?"), short));
        let short = tr!(self.language, "home");
        let homed = homed.map(|item| ("minor", say!(self.language, "home of {item}"), short));
        let line = |(nth, (tone, said, short)): (u8, (&'static str, String, &str))| {
            let line = area.inset(-3.0, 0.0).shifted(0.0, 9.0 + LINE * f64::from(nth));
            self.whole(tone, line, Font::PLAIN, &[&said, short])
        };
        list((0..).zip(lost.into_iter().chain(homed)).map(line))
    }
}
