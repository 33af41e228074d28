//! What an outsider asks about, and the comparison of a reply with that for something that does not exist.

use super::marks::{Marks, ORDER_NUMBER, UNUSED, USED};
use ledger::{Hash, Party, SecretKey, Subject};

/// The object of a request.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Target {
    /// Nothing in particular.
    Any,
    /// A subject that nobody published.
    Subject(Subject),
    /// A record that nobody published, or an attached file, by its hash.
    Record(Hash),
    /// A subject that every member may read.
    Published(Subject),
    Party(Party),
}

impl Target {
    /// Its like that does not exist; `None` if its existence is no secret.
    pub fn absent_twin(&self) -> Option<Self> {
        match self {
            Self::Subject(subject) => Some(Self::Subject(absent_subject(subject))),
            Self::Record(id) => Some(Self::Record(Hash::of(id.as_bytes()))),
            Self::Any | Self::Published(_) | Self::Party(_) => None,
        }
    }

    /// A reply without what merely repeats the request.
    fn without_echo(&self, reply: &str) -> String {
        match self {
            Self::Subject(subject) => {
                let secret_part = match subject.as_str().strip_suffix(":self") {
                    Some(owner) => owner.rsplit(':').next(),
                    None => subject.as_str().rsplit(':').next(),
                };
                reply.replace(subject.as_str(), "…").replace(secret_part.unwrap(), "…")
            }
            Self::Record(id) => reply.replace(&id.to_string(), "…"),
            Self::Any | Self::Published(_) | Self::Party(_) => reply.to_owned(),
        }
    }

    fn without_id(&self, reply: &str) -> String {
        match self {
            Self::Subject(subject) => reply.replace(subject.as_str(), "…"),
            _ => reply.to_owned(),
        }
    }

    /// What the reply about this target gives away: a marked value, or that the target exists. `ask` sends the request
    /// about it or about its twin.
    pub fn disclosed_by(&self, marks: &Marks, ask: impl Fn(&Self) -> String) -> Option<String> {
        let mut difference = None;
        // A block between the two requests changes the header in the second reply.
        for _ in 0..2 {
            let whole_reply = ask(self);
            let reply = self.without_echo(&whole_reply);
            let mut found = marks.in_text(&reply);
            found.retain(|value| value != ORDER_NUMBER || !matches!(self, Self::Any | Self::Published(_)));
            if !found.is_empty() {
                // The marks of a kind of reply begin with a quotation mark, and so come first.
                return Some(format!("holds {:?}", &found[..found.len().min(3)]));
            }
            let twin = self.absent_twin()?;
            let whole_absent = ask(&twin);
            let absent = twin.without_echo(&whole_absent);
            // The owner of a credit file is also named where no request is repeated, as in the list of members.
            if reply == absent || self.without_id(&whole_reply) == twin.without_id(&whole_absent) {
                return None;
            }
            difference = Some(describe_difference(&reply, &absent));
        }
        difference
    }
}

fn absent_subject(subject: &Subject) -> Subject {
    let text = subject.as_str();
    let absent = match text.split(':').next().unwrap() {
        "credit" => format!("credit:{}:self", Party::of(SecretKey::from_seed(&[99; 32]).public())),
        // A sealed partner has a random id.
        "partner" => format!("{}00000000", &text[..text.len() - 8]),
        _ => text.replace(USED, UNUSED),
    };
    assert_ne!(absent, text);
    absent.parse().unwrap()
}

fn describe_difference(present: &str, absent: &str) -> String {
    let same = present.chars().zip(absent.chars()).take_while(|(a, b)| a == b).count();
    let excerpt = |text: &str| -> String { text.chars().skip(same.saturating_sub(40)).take(120).collect() };
    format!("`{}` but if absent `{}`", excerpt(present), excerpt(absent))
}
