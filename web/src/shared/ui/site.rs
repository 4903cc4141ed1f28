//! The addresses of the site's files. They cannot be relative, because the document's address moves
//! between the first page and the pages of stories.

#[cfg(target_arch = "wasm32")]
#[wasm_bindgen::prelude::wasm_bindgen]
extern "C" {
    /// Returns the address of a file, from its path in the site.
    #[wasm_bindgen(js_namespace = lockstepAddress, js_name = file)]
    pub(crate) fn address_of(path: &str) -> String;
}

/// Returns the path itself, since native tests have no site.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn address_of(path: &str) -> String {
    path.to_owned()
}
