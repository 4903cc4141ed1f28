//! Tests of marking through the whole page.
