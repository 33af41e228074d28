//! The list of consumers' orders, their editing and the shops' settings.
