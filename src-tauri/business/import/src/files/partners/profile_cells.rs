//! Parses a partner's identifiers and roles. An identifier is a number of a known scheme, such as a VAT number or a
//! Chinese credit code (USCC). An invalid one is dropped, and the rest of the partner is imported.

use crate::files::rows::parser::RowParser;
use formats::spelling::spelling_key;
use formats::{tax_numbers, vat, vocabulary};
use membership::parties::identifiers;
use membership::parties::new_partner::new_partner;
use systems::Payload;
use systems::parties::records::{Identifier, IdentifierScheme, Registered, Role};
use workspace::open_ledger::Workspace;

const ROLE_CHOICES: [&str; 6] = ["buyer", "manufacturer", "forwarder", "carrier", "warehouse", "none"];
/// Spelling keys of the words in a column of partner types that name a legal type rather than a role.
const LEGAL_TYPES: &str = "company individual person business contact organisation organization partnership \
    firma unternehmen privat privatperson kontakt 公司 企业 个人";

/// Whether the rules accept the identifier, tried in a dummy profile.
fn is_valid(identifier: &Identifier, workspace: &Workspace) -> bool {
    let mut profile = new_partner("x", Role::Buyer, "CN".to_owned()).profile;
    profile.identifiers.push(identifier.clone());
    Payload::Registered(Registered { profile })
        .access_set(&workspace.party())
        .is_ok()
        && identifiers::refusal(identifier).is_none()
}

impl RowParser<'_> {
    /// A column of VAT numbers also holds Chinese credit codes, numbers that lack the prefix of their `country`, and
    /// national tax numbers. A national number is no identifier, so it moves to the field `tax_number`.
    pub(in crate::files) fn parse_identifier(
        &mut self,
        field: &str,
        scheme: IdentifierScheme,
        country: &str,
        workspace: &Workspace,
    ) -> Option<Identifier> {
        let text = self.given_code(field)?;
        let value = tax_numbers::compact(&text);
        let is_tax = scheme == IdentifierScheme::EuVat;
        let others = [
            (IdentifierScheme::Uscc, value.clone()),
            (scheme, tax_numbers::with_prefix(&value, country)),
        ];
        let candidates = std::iter::once((scheme, value.clone())).chain(others.into_iter().filter(|_| is_tax));
        let found = candidates
            .map(|(scheme, value)| Identifier { scheme, value })
            .find(|identifier| is_valid(identifier, workspace));
        match &found {
            Some(identifier) if vat::is_doubtful(identifier) => self.warn(field, &text, "import.vat-doubtful"),
            Some(_) => {}
            None if is_tax && tax_numbers::is_national(&value, country) => {
                self.set_text("tax_number", &text);
            }
            None if is_tax && country == "IT" && tax_numbers::is_national(&format!("IT{value}"), country) => {
                self.set_text("tax_number", &format!("IT{value}"));
            }
            None => {
                let code = if vat::is_disputed(&Identifier { scheme, value }) {
                    "import.vat-disputed"
                } else {
                    "import.identifier-invalid"
                };
                self.discard_cell(field, &text, code);
            }
        }
        found
    }

    /// The roles in a cell such as "Customer / Supplier". "Both" means these two; an unknown word is asked about.
    pub(in crate::files) fn parse_roles(&mut self) -> Vec<Role> {
        let text = self
            .given_text("role")
            .unwrap_or_default()
            .replace(" and ", ";")
            .replace(" und ", ";");
        let mut roles = Vec::new();
        for word in text
            .split([',', ';', '/', '&', '+', '，', '；', '、', '兼', '和'])
            .map(str::trim)
        {
            let key = spelling_key(word);
            if ["both", "beides", "客商"].contains(&key.as_str()) {
                roles.extend([Role::Buyer, Role::Manufacturer]);
            } else if !key.is_empty() && !LEGAL_TYPES.split(' ').any(|kind| kind == key) {
                let asked = || vocabulary::parse_role(&self.ask("role", "role", word, &ROLE_CHOICES)?);
                roles.extend(vocabulary::parse_role(word).or_else(asked));
            }
        }
        roles
    }
}
