//! Tests `base` through the application. `app` compiles this folder with its own tests.

mod platform;
