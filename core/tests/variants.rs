//! Students' variants of an exercise: their keys, and the replacement of names and values.

use lockstep_core::exercise::student_key;
use lockstep_core::lab::LabConfig;
use lockstep_core::sim::process::NodeId;
use lockstep_course::test_support::{replace_words, sentence, variant, with_value};

#[test]
fn punctuation_case_and_leading_zeros_do_not_change_a_student() {
    assert_eq!(student_key(" a11.2021.007 "), "A112021007");
    assert_eq!(student_key("21/473210/TK"), student_key("21-473210-tk"));
    assert_eq!(student_key("0012345"), student_key("12345"));
    assert_eq!([student_key("000"), student_key(" ./")], ["0", ""]);
    assert_eq!(student_key("ａ１１\u{200b}２０２１–007。"), "A112021007");
    assert_ne!(student_key("甲01"), student_key("乙01"));
}

#[test]
fn names_and_values_are_found_between_chinese_characters() {
    let roles = [2, 0, 1, 3, 4].map(NodeId).into();
    let variant = variant(roles, (7, 42));
    let text = |text| sentence(&variant, text, LabConfig::default().names());
    assert_eq!(text("让n1崩溃，n2、n3写入7。"), "让n3崩溃，n1、n2写入42。");
    assert_eq!(text("n1の後、n2가 7을"), "n3の後、n1가 42을");
    assert_eq!(text("在7.5秒或17秒，n12和én1"), "在7.5秒或17秒，n12和én1");
    assert_eq!(with_value(&variant, "x 值7"), "x 值7", "a request keeps its released variant");
}

#[test]
fn only_whole_words_are_replaced() {
    let replace = |word: &str| (word == "7").then(|| "42".to_owned());
    let replaced = replace_words("x=7, “7”, 7. Not 17, 7.5, 0,7, 7ms, n7 or é7", replace);
    assert_eq!(replaced, "x=42, “42”, 42. Not 17, 7.5, 0,7, 7ms, n7 or é7");
}
