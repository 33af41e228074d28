//! Takes the place of `ts-rs` in the product. Only the test that generates the UI's types needs the real derives, which
//! are slow to compile.

use proc_macro::TokenStream;

/// Accepts the `#[ts(…)]` attributes and generates nothing.
#[proc_macro_derive(TS, attributes(ts))]
pub fn derive_nothing(_item: TokenStream) -> TokenStream {
    TokenStream::new()
}
