//! The fuzz target for what a website's host answers, and its seeds.

use goods::passport::storage::errors::s3_code;
use node::transport::WebUrl;

/// Reads bytes as an S3 error document and as a redirect. The code is shown to the user, so it must be one short word.
pub fn fuzz_website(bytes: &[u8]) {
    if let Some(code) = s3_code(bytes) {
        assert!(code.len() <= 64 && code.bytes().all(|byte| byte.is_ascii_alphanumeric()));
    }
    let page = WebUrl::parse("https://shop.example/01/page");
    if let Some(target) = page.and_then(|page| page.follow(&String::from_utf8_lossy(bytes))) {
        assert!(target.as_str().starts_with("https://shop.example/"));
    }
}

/// A refusal, and a relative and an absolute redirect.
pub fn seeds() -> Vec<Vec<u8>> {
    vec![
        b"<Error><Code>NoSuchKey</Code><Message>Not found</Message></Error>".to_vec(),
        b"../page/index.html?lang=de".to_vec(),
        b"https://shop.example:443/01/page/".to_vec(),
    ]
}
