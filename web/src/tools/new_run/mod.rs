//! A new run as a person sets it up: every number of the lab as it is typed, and what is wrong or
//! unwise about it.
//!
//! It begins from the configuration of the run that is shown, and can keep that run's seed and
//! interventions, as far as they name what there still is.

pub mod lab;
mod places;
pub(crate) mod update;
pub(crate) mod view;
pub(crate) mod words;

use std::any::Any;
use std::fmt::Debug;

use lockstep_core::lab::LabConfig;
use lockstep_core::lab::config::{Field, Like, Preset};
use lockstep_core::lab::declared::Program;
use lockstep_core::lab::numbered::{AnyBug, AnySetting};
use lockstep_core::lab::renaming::renamed;
use lockstep_core::lab::{Lab, Session, Timed};
use lockstep_core::labs::raft::advice::{Warning, warnings};
use lockstep_core::raft::bug::Bug;
use lockstep_core::raft::setting::{Features, Setting};
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::network::Transport;
use lockstep_core::sim::process::NodeId;

use crate::shared::table::Own;
use crate::shared::ui::form::{Blank, Fault};
use crate::tools::new_run::lab::form;
use crate::tools::new_run::places::PlacesForm;

/// How long a run that was set up on the page is worth watching, in microseconds.
const UNTIL_US: u64 = 5_000_000;

/// The settings of a new run, as entered so far. The default is an unopened form: it exists before
/// the lazy UI chunk, which knows how to set up a run, has loaded.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NewRun {
    /// What is typed for each number, in the order of [`Field::ALL`]. Nothing for the load: clients
    /// ask only when told.
    pub texts: Vec<String>,
    /// What is typed for each setting, in the order of [`Setting::ALL`]: 0 or 1 for a switch.
    pub settings: Vec<String>,
    /// How many servers are members at first. Nothing: all of them.
    pub voters: String,
    /// The bugs that are planted, in order.
    pub bugs: Vec<Bug>,
    /// The places of the nodes, and their round trips.
    pub places: Option<Own>,
    /// The seed.
    pub seed: u64,
    /// Whether the seed and the interventions of the run that is shown are kept.
    pub keeps: bool,
    /// Whether the result runs beside the run that is shown, and not in its place.
    pub compares: bool,
    /// What servers begin with: only a file can say it, and it comes along.
    pub presets: Vec<(NodeId, Preset)>,
    /// The user's code, which comes along too.
    pub program: Option<Program>,
    /// What messages travel over.
    pub transport: Transport,
    /// What is typed for each setting that only this lab has.
    pub own_settings: Vec<(AnySetting, String)>,
    /// The bugs of this lab alone that are planted, in order.
    pub own_bugs: Vec<AnyBug>,
    /// Which lab it is.
    pub lab: Lab,
    /// What else is of this lab alone.
    pub own: Option<Own>,
}

/// Something that happens to the form.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// It is filled in otherwise.
    Change(Box<NewRun>),
    /// Another seed is wanted.
    OtherSeed,
    /// A seed was drawn.
    Seed(u64),
    /// The run begins.
    Begin,
}

/// What the form asks of the page.
#[derive(Debug)]
pub enum Request {
    /// A seed is to be drawn.
    DrawSeed,
    /// This run is to be shown.
    Open(Box<Scenario>),
    /// This configuration is to run beside the run that is shown.
    Compare(Box<LabConfig>),
}

impl NewRun {
    /// A run of this configuration.
    #[must_use]
    pub fn of(config: &LabConfig) -> Self {
        let text = |field: Field| {
            let value = field.get(config).map(u64::cast_signed);
            value.map(|value| Blank::Field(field).write(value)).unwrap_or_default()
        };
        let lab = config.lab();
        let own =
            AnySetting::all().filter(|setting| setting.is_of(lab) && setting.lab() != Lab::Raft);
        let own = own.filter_map(|setting| Some((setting, config.setting(setting)?.to_string())));
        let voters = if config.voters == 0 { String::new() } else { config.voters.to_string() };
        Self {
            texts: Field::ALL.into_iter().map(text).collect(),
            settings: written(&config.features),
            voters,
            bugs: config.bugs.clone(),
            places: Some(Own::new(PlacesForm::of(config))),
            seed: 1,
            keeps: false,
            compares: false,
            presets: config.presets.clone(),
            program: config.program().cloned(),
            transport: config.transport,
            own_settings: own.collect(),
            own_bugs: config.all_bugs().filter(|bug| !matches!(bug, AnyBug::Raft(_))).collect(),
            lab,
            own: form(lab).written(config),
        }
    }

    /// A run of the lab of this kind as it usually is, or as the run that is shown is, if that is
    /// of this kind.
    #[must_use]
    pub fn of_lab(lab: Lab, shown: &LabConfig) -> Self {
        if shown.lab() == lab { Self::of(shown) } else { Self::of(&form(lab).usual()) }
    }

    /// Tells whether a number applies to this lab. Without Raft, only those of the network, the
    /// disks and the store's clients do.
    #[must_use]
    pub fn has(&self, field: Field) -> bool {
        let form = form(self.lab);
        let is_of_disk = matches!(field, Field::SyncMin | Field::SyncMax) && form.has_disks();
        let is_of_clients = matches!(field, Field::RequestTimeout | Field::Retry | Field::Load)
            && form.has_store_clients(self);
        (self.lab.has_raft() || is_of_network(field) || is_of_disk || is_of_clients)
            && form.has(field)
    }

    /// What is typed for this lab alone, as the lab itself knows it.
    #[must_use]
    pub fn own<T: Any>(&self) -> Option<&T> {
        self.own.as_ref()?.get()
    }

    /// Changes what is typed for this lab alone.
    pub fn change_own<T: Any + Clone + Debug + PartialEq>(&mut self, change: impl FnOnce(&mut T)) {
        if let Some(own) = &mut self.own {
            own.change(change);
        }
    }

    /// A run of the same lab as it usually is, with the same seed.
    #[must_use]
    pub fn defaults(&self) -> Self {
        let usual = Self::of(&form(self.lab).usual());
        // A program keeps the challenge and the nodes that it is written for.
        let own = if self.program.is_some() { self.own.clone() } else { usual.own.clone() };
        Self {
            seed: self.seed,
            compares: self.compares,
            program: self.program.clone(),
            own,
            ..usual
        }
    }

    /// Returns this form with a preset's values. Everything else stays as it was typed.
    #[must_use]
    pub fn like(&self, like: Like) -> Self {
        use Field::{DelayMax, DelayMin, ElectionMax, ElectionMin, Heartbeat, Servers};
        let mut config = LabConfig::default();
        like.apply(&mut config);
        let Self { mut texts, settings, transport, .. } = Self::of(&config);
        for ((field, text), typed) in Field::ALL.into_iter().zip(&mut texts).zip(&self.texts) {
            if !matches!(
                field,
                Servers | ElectionMin | ElectionMax | Heartbeat | DelayMin | DelayMax
            ) {
                text.clone_from(typed);
            }
        }
        Self { texts, settings, transport, ..self.clone() }
    }

    /// What a number is read as.
    #[must_use]
    pub fn blank(&self, field: Field) -> Blank {
        form(self.lab).blank(field)
    }

    /// How many clients there are to be, as far as that can be read.
    #[must_use]
    pub fn clients(&self) -> u8 {
        let clients = self.value(Field::Clients).ok().flatten();
        clients.and_then(|clients| u8::try_from(clients).ok()).unwrap_or(0)
    }

    /// What is wrong with each number, in the order of [`Field::ALL`].
    #[must_use]
    pub fn faults(&self) -> Vec<Option<Fault>> {
        let values: Vec<_> = Field::ALL.into_iter().map(|field| self.value(field)).collect();
        let fault = |(place, field): (usize, Field)| match values[place] {
            _ if !self.has(field) => None,
            Err(fault) => Some(fault),
            Ok(Some(servers)) if field == Field::Servers => {
                form(self.lab).servers_fault(self, servers)
            }
            Ok(value) => {
                let low = lower_end(field).map(|low| self.value(low));
                matches!(low, Some(Ok(low)) if value < low).then_some(Fault::BelowItsLower)
            }
        };
        Field::ALL.into_iter().enumerate().map(fault).collect()
    }

    /// A number; `None` where there is no load.
    pub(crate) fn value(&self, field: Field) -> Result<Option<i64>, Fault> {
        let place = Field::ALL.iter().position(|other| *other == field);
        let text = place.and_then(|place| self.texts.get(place)).map_or("", |text| text.trim());
        if field == Field::Load && text.is_empty() {
            return Ok(None);
        }
        self.blank(field).read(text).map(Some)
    }

    /// What is typed for a setting.
    #[must_use]
    pub fn setting_text(&self, setting: AnySetting) -> &str {
        if let AnySetting::Raft(setting) = setting {
            return self.settings.get(usize::from(setting.number())).map_or("", String::as_str);
        }
        let typed = self.own_settings.iter().find(|(other, _)| *other == setting);
        typed.map_or("", |(_, text)| text)
    }

    /// Something is typed for a setting.
    pub fn type_setting(&mut self, setting: AnySetting, text: String) {
        let place = match setting {
            AnySetting::Raft(setting) => self.settings.get_mut(usize::from(setting.number())),
            own => {
                let typed = self.own_settings.iter_mut().find(|(other, _)| *other == own);
                typed.map(|(_, text)| text)
            }
        };
        if let Some(place) = place {
            *place = text;
        }
    }

    /// Whether something is wrong with a setting that only this lab has.
    #[must_use]
    pub fn is_own_wrong(&self) -> bool {
        self.own_settings.iter().any(|(setting, _)| self.setting(*setting).is_err())
    }

    /// A bug of this lab alone is planted, or not.
    pub fn plant_own(&mut self, bug: AnyBug, planted: bool) {
        self.own_bugs.retain(|other| *other != bug);
        if planted {
            self.own_bugs.insert(self.own_bugs.partition_point(|other| *other < bug), bug);
        }
    }

    /// Nothing is planted, as far as anybody can see.
    pub fn conceal_bugs(&mut self) {
        self.bugs.clear();
        self.own_bugs.clear();
    }

    /// The number of a setting.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn setting(&self, setting: AnySetting) -> Result<i64, Fault> {
        Blank::Setting(setting).read(self.setting_text(setting))
    }

    /// How many servers are members at first; 0 for all.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn members(&self) -> Result<i64, Fault> {
        if self.voters.trim().is_empty() {
            return Ok(0);
        }
        let voters = Blank::Voters.read(&self.voters)?;
        match self.value(Field::Servers) {
            Ok(Some(servers)) if voters > servers => Err(Fault::OutOfBounds(1, servers)),
            _ => Ok(voters),
        }
    }

    /// Sets every setting.
    pub fn set_features(&mut self, features: &Features) {
        self.settings = written(features);
    }

    /// What is switched on; nothing while something is wrong with it.
    #[must_use]
    pub fn features(&self) -> Option<Features> {
        let mut features = Features::default();
        for setting in Setting::ALL {
            features.set(setting, self.setting(setting.into()).ok()?.unsigned_abs());
        }
        Some(features)
    }

    /// Returns the configuration without its places, or `None` while something is wrong with it.
    fn config_without_places(&self) -> Option<LabConfig> {
        let (lab, bugs, transport) = (self.lab, self.bugs.clone(), self.transport);
        let mut config = LabConfig { bugs, transport, ..LabConfig::usual(lab) };
        for field in Field::ALL.into_iter().filter(|field| self.has(*field)) {
            if let Some(value) = self.value(field).ok()? {
                field.set(&mut config, value.unsigned_abs());
            }
        }
        if lab.has_raft() {
            // There may be room for more than in the Raft lab.
            config.clients = self.clients();
            config.features = self.features()?;
            config.voters = u8::try_from(self.members().ok()?).ok()?;
            config.presets = self.fitting_presets(config.servers);
        }
        form(lab).read(self, &mut config)?;
        if let Some(declared) = config.declared_mut() {
            declared.program.clone_from(&self.program);
        }
        for (setting, _) in &self.own_settings {
            let value = self.setting(*setting).ok()?.unsigned_abs();
            // A setting that depends on a parameter, such as a quorum, is limited by it.
            let bounds = lab.manifest().and_then(|it| it.narrowed(setting.name(), &config));
            config.set(*setting, bounds.map_or(value, |bounds| bounds.clamp(value)));
        }
        self.own_bugs.iter().try_for_each(|bug| config.plant(*bug)).ok()?;
        config.check().is_ok().then_some(config)
    }

    /// What servers begin with. Those that there no longer are begin with nothing.
    fn fitting_presets(&self, servers: u8) -> Vec<(NodeId, Preset)> {
        let has_store = self.lab.has_store();
        let fits = |(server, preset): &&(NodeId, Preset)| {
            let fits = server.0 < servers && preset.check(servers).is_ok();
            fits && (has_store || preset.log.is_empty())
        };
        self.presets.iter().filter(fits).cloned().collect()
    }

    /// What is unwise about it, which is said of clusters only; nothing while something is wrong
    /// with it.
    #[must_use]
    pub fn warnings(&self) -> Vec<Warning> {
        match self.config() {
            Some(config) if config.lab().has_raft() => warnings(&config),
            _ => Vec::new(),
        }
    }

    /// The interventions of a run that make sense in this one.
    pub(crate) fn kept(config: &LabConfig, session: &Session) -> Vec<Timed> {
        let (from, to) = (session.names(), config.names());
        let kept = |(moment, choice): &Timed| Some((*moment, renamed(choice, from, to)?));
        let kept = session.choices().iter().filter_map(kept);
        kept.filter(|(_, choice)| config.allows(choice)).collect()
    }

    /// How many interventions of a run there are, and how many of them can be kept.
    #[must_use]
    pub fn can_keep(&self, session: &Session) -> (usize, usize) {
        let all = session.choices().len();
        (all, self.config().map_or(all, |config| Self::kept(&config, session).len()))
    }

    /// The run; nothing while something is wrong with it.
    #[must_use]
    pub fn scenario(&self, session: &Session, until_us: u64) -> Option<Scenario> {
        let mut config = self.config()?;
        if self.keeps {
            // Beside the run that is shown, only what was changed here is to differ.
            config.rules = session.config().rules;
        }
        let begun = match self.keeps {
            true => Scenario {
                seed: session.seed(),
                until_us,
                choices: Self::kept(&config, session),
                ..Scenario::default()
            },
            false => Scenario { seed: self.seed, until_us: UNTIL_US, ..Scenario::default() },
        };
        Some(Scenario { config, ..begun })
    }
}

/// Settings as they would be typed.
fn written(features: &Features) -> Vec<String> {
    Setting::ALL.into_iter().map(|setting| features.get(setting).to_string()).collect()
}

/// Whether a number says how links behave.
const fn is_of_network(field: Field) -> bool {
    use Field::{DelayMax, DelayMin, Duplicate, Loss, Reorder};
    matches!(field, DelayMin | DelayMax | Loss | Duplicate | Reorder)
}

/// The lower end of the range of which a number is the upper.
const fn lower_end(field: Field) -> Option<Field> {
    match field {
        Field::ElectionMax => Some(Field::ElectionMin),
        Field::DelayMax => Some(Field::DelayMin),
        Field::SyncMax => Some(Field::SyncMin),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::labs::locks::form::LockForm;
    use lockstep_core::labs::cache::protocol as cache;
    use lockstep_core::labs::locks::protocol as lock;
    use lockstep_core::scenario::gallery::Story;

    fn set(new_run: &mut NewRun, field: Field, text: &str) {
        let place = Field::ALL.iter().position(|other| *other == field).expect("a field");
        text.clone_into(&mut new_run.texts[place]);
    }

    fn fault(new_run: &NewRun, field: Field) -> Option<Fault> {
        let place = Field::ALL.iter().position(|other| *other == field).expect("a field");
        new_run.faults()[place]
    }

    #[test]
    fn a_run_s_configuration_comes_back_from_its_form() {
        for story in Story::ALL {
            let config = story.scenario().config;
            assert_eq!(NewRun::of(&config).config(), Some(config), "{story:?}");
        }
    }

    #[test]
    fn what_is_wrong_is_said_where_it_is_and_nothing_begins() {
        let mut new_run = NewRun::of(&LabConfig::default());
        set(&mut new_run, Field::Servers, "12");
        assert_eq!(fault(&new_run, Field::Servers), Some(Fault::OutOfBounds(1, 9)));
        set(&mut new_run, Field::Servers, "3");
        set(&mut new_run, Field::ElectionMax, "100");
        assert_eq!(fault(&new_run, Field::ElectionMax), Some(Fault::BelowItsLower));
        assert_eq!((new_run.config(), new_run.warnings()), (None, Vec::new()));
        set(&mut new_run, Field::ElectionMax, "300");
        set(&mut new_run, Field::Load, "x");
        assert_eq!(fault(&new_run, Field::Load), Some(Fault::NotANumber));
        set(&mut new_run, Field::Load, " ");
        assert_eq!(new_run.config().expect("it is right").load_us, None);
    }

    #[test]
    fn everything_can_be_switched_on_and_spare_servers_left_out() {
        let mut new_run = NewRun::of(&LabConfig::default());
        new_run.set_features(&Features::full());
        new_run.voters = "3".to_owned();
        let config = new_run.config().expect("it is right");
        assert_eq!((config.features, config.voters), (Features::full(), 3));
        assert_eq!(NewRun::of(&config).config(), Some(config));
        new_run.voters = "6".to_owned();
        assert_eq!(new_run.members(), Err(Fault::OutOfBounds(1, 5)));
        new_run.voters.clear();
        new_run.settings[usize::from(Setting::Pipeline.number())] = "0".to_owned();
        assert_eq!(new_run.setting(Setting::Pipeline.into()), Err(Fault::OutOfBounds(1, 8)));
        assert_eq!(new_run.config(), None);
    }

    #[test]
    fn a_preset_gives_the_same_run_in_the_form_as_in_a_file() {
        let mut config = LabConfig { clients: 3, load_us: Some(70_000), ..LabConfig::default() };
        let new_run = NewRun::of(&config).like(Like::Etcd);
        Like::Etcd.apply(&mut config);
        assert_eq!((new_run.config(), new_run.warnings()), (Some(config), Vec::new()));
    }

    #[test]
    fn what_is_unwise_is_said_and_may_begin() {
        let mut new_run = NewRun::of(&LabConfig::default());
        assert_eq!(new_run.warnings(), []);
        set(&mut new_run, Field::Heartbeat, "400");
        assert!(matches!(new_run.warnings()[..], [Warning::RareHeartbeats { .. }]));
        assert!(new_run.config().is_some());
    }

    #[test]
    fn interventions_are_kept_as_far_as_they_name_what_there_is() {
        let scenario = Story::OldTermEntry.scenario();
        let session = scenario.open();
        let mut new_run = NewRun::of(session.config());
        new_run.keeps = true;
        let all = session.choices().len();
        assert_eq!(new_run.can_keep(&session), (all, all));
        let kept = new_run.scenario(&session, 7).expect("it is right");
        assert_eq!((kept.seed, kept.until_us, kept.choices.len()), (scenario.seed, 7, all));
        set(&mut new_run, Field::Servers, "4");
        let (_, fewer) = new_run.can_keep(&session);
        assert!(fewer < all, "the fifth server crashed");
        let kept = new_run.scenario(&session, 7).expect("it is right");
        assert_eq!((kept.check(), kept.choices.len()), (Ok(()), fewer));
    }
    #[test]
    fn a_lock_lab_comes_back_from_its_form_and_has_room_for_eight_clients() {
        let config = LabConfig::of_locks();
        let mut new_run = NewRun::of(&config);
        assert_eq!(new_run.config(), Some(config.clone()));
        set(&mut new_run, Field::Clients, "8");
        assert_eq!(new_run.config().map(|config| config.clients), Some(8));
        set(&mut new_run, Field::Clients, "9");
        assert_eq!(fault(&new_run, Field::Clients), Some(Fault::OutOfBounds(1, 8)));
        set(&mut new_run, Field::Clients, "3");
        let policy = AnySetting::Lock(lock::setting::Setting::Policy);
        new_run.type_setting(policy, "2".to_owned());
        let set_so = new_run.config().expect("it is right");
        assert_eq!((set_so.setting(policy), new_run.setting_text(policy)), (Some(2), "2"));
        new_run.type_setting(policy, "5".to_owned());
        assert_eq!(
            (new_run.setting(policy), new_run.config()),
            (Err(Fault::OutOfBounds(0, 4)), None)
        );
    }

    #[test]
    fn a_cache_lab_comes_back_from_its_form_and_has_only_the_network_s_numbers() {
        let config = form(Lab::Cache).usual();
        let mut new_run = NewRun::of(&config);
        assert_eq!((new_run.config(), new_run.lab), (Some(config), Lab::Cache));
        set(&mut new_run, Field::Servers, "x");
        assert_eq!((fault(&new_run, Field::Servers), new_run.warnings()), (None, vec![]));
        set(&mut new_run, Field::DelayMax, "9");
        assert_eq!(new_run.config().map(|config| config.network.delay_max_us), Some(9_000));
        set(&mut new_run, Field::DelayMax, "1");
        assert_eq!(fault(&new_run, Field::DelayMax), Some(Fault::BelowItsLower));
        set(&mut new_run, Field::DelayMax, "9");
        let exclusive = AnySetting::Cache(cache::setting::Setting::Exclusive);
        assert_eq!(new_run.setting_text(exclusive), "1");
        new_run.type_setting(exclusive, "0".to_owned());
        assert_eq!(new_run.config().expect("it is right").setting(exclusive), Some(0));
        new_run.type_setting(exclusive, "2".to_owned());
        assert_eq!(
            (new_run.setting(exclusive), new_run.config()),
            (Err(Fault::OutOfBounds(0, 1)), None)
        );
    }

    #[test]
    fn two_groups_need_servers_that_can_be_dealt_out() {
        let mut new_run = NewRun::of(&LabConfig::of_locks());
        new_run.change_own(|locks: &mut LockForm| locks.groups = 2);
        assert_eq!(fault(&new_run, Field::Servers), Some(Fault::NotDealtOut(2)));
        assert_eq!(new_run.config(), None);
        set(&mut new_run, Field::Servers, "6");
        let config = new_run.config().expect("it is right");
        assert!(config.names().collector && new_run.warnings().is_empty(), "3 and 3 are odd");
    }

    #[test]
    fn another_lab_begins_as_it_usually_is_and_keeps_what_both_have() {
        let session = Story::OldTermEntry.scenario().open();
        let mut new_run = NewRun::of_lab(Lab::Locks, session.config());
        assert_eq!(new_run.config(), Some(form(Lab::Locks).usual()));
        set(&mut new_run, Field::Servers, "5");
        new_run.keeps = true;
        let (all, kept) = new_run.can_keep(&session);
        assert!(0 < kept && kept < all, "operations of a store make no sense: {kept} of {all}");
        let scenario = new_run.scenario(&session, 7).expect("it is right");
        assert_eq!(scenario.check(), Ok(()));
        let back = NewRun::of_lab(Lab::Raft, session.config());
        assert_eq!(back.config().as_ref(), Some(session.config()));
    }
}
