//! The numeric fields of a configuration, and their bounds.

use lockstep_core::lab::LabConfig;
use lockstep_core::lab::config::fields::Field;
use lockstep_core::sim::bounds::Bounds;

#[test]
fn what_is_set_is_what_is_there_and_nothing_else_changes() {
    for field in Field::ALL {
        let Bounds { low, high } = field.bounds();
        for value in [low, high] {
            let mut config = LabConfig::default();
            field.set(&mut config, value);
            assert_eq!(field.get(&config), Some(value), "{field:?}");
            let others = Field::ALL.into_iter().filter(|other| *other != field);
            for other in others {
                assert_eq!(other.get(&config), other.get(&LabConfig::default()));
            }
        }
    }
}

#[test]
fn the_bounds_are_those_that_a_configuration_is_checked_against() {
    for field in Field::ALL {
        let Bounds { low, high } = field.bounds();
        assert_eq!((field.check(low), field.check(high)), (Ok(()), Ok(())), "{field:?}");
        for value in [low.checked_sub(1), high.checked_add(1)].into_iter().flatten() {
            let problem = field.check(value).expect_err("it is out of bounds");
            assert_eq!(problem.field, field.name());
        }
        let mut config = LabConfig::default();
        field.set(&mut config, 0);
        assert_eq!(field.get(&config), Some(low), "it is brought within");
    }
}
