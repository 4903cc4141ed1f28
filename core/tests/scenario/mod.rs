//! Scenario files, links, exports and the gallery.

mod export;
mod files;
mod gallery;
mod log;
mod mermaid;
mod repair;
mod short_links;
mod source;
