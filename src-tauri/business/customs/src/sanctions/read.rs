//! Reads a sanctions list: OFAC's CSV files, the XML of OFAC, the UN and the EU, or any table with a column of names.
//!
//! OFAC is the US sanctions office. The result is a list of entries, each with its names. A weak alias is one that its
//! publisher marks as too vague to identify anybody, and would cause false hits.

use super::lists::{MAX_NAMES, too_many_error};
use super::query::ListEntry;
use super::types::SanctionsFormat;
use base::error::{ErrorCode, Result};
use chrono::NaiveDate;
use formats::spelling::spelling_key;
use formats::table::raw::read_all_cells;
use formats::table::{Cell, MAX_FILE_BYTES};
use formats::xml_tree::{self, Node, Profile};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// Leading rows searched for the header.
const HEADER_SEARCH_ROWS: usize = 20;
/// Characters kept of a name and of the details.
const MAX_TEXT_CHARS: usize = 500;
/// The columns of OFAC's main CSV file, and those that a row of its file of aliases must have.
const OFAC_MAIN_COLUMNS: usize = 12;
const OFAC_ALIAS_COLUMNS: usize = 4;
/// OFAC's mark for an empty field.
const OFAC_EMPTY: &str = "-0-";

// Known column headings, as the spelling key of the text before any bracket. Every column with a name heading is read.
const NAME_HEADINGS: &str = "name names fullname wholename namealiaswholename sdnname primaryname entity entityname \
    company companyname firm party partyname organisation organization nameofindividualorentity firma firmenname \
    legalname businessname organisationname organizationname suppliername customername vesselname englishname \
    chinesename nameen namezh namecn namede unternehmen unternehmensname 名称 姓名 名字 企业名称 公司名称 实体名称 \
    单位名称 机构名称 供应商名称 客户名称 中文名称 英文名称 中文名 英文名";
const NAME_PART_HEADINGS: &str = "firstname givenname middlename lastname surname familyname vorname nachname \
    name1 name2 name3 name4 name5 name6";
const ALIAS_HEADINGS: &str = "alias aliases aka altnames alternatenames othernames namenonlatinscript aliasname \
    aliasnamen 别名 曾用名 altname alternatename alternativename alternativenames othername formername formernames \
    alsoknownas fka tradename tradingname weiterenamen weiterername 其他名称 又名";
const REFERENCE_HEADINGS: &str = "id uid uniqueid groupid entitylogicalid entitynumber reference referencenumber \
    referenz aktenzeichen 编号";
const PROGRAMME_HEADINGS: &str = "program programs programme programmes programm regime regimename sanctions \
    entityregulationprogramme 制裁项目 项目";
const DETAIL_HEADINGS: &str = "type country countries address addresses dob birthdate dateofbirth remarks reason source \
    land adresse anschrift geburtsdatum bemerkung grund 类型 国家 地址 出生日期 备注 原因";

/// What a file holds.
#[derive(Debug)]
pub struct ListFile {
    pub format: SanctionsFormat,
    /// OFAC's file of aliases, whose entries add names to those with the same reference.
    pub is_aliases: bool,
    /// The day that the file states, if any.
    pub date: Option<String>,
    /// At least one, each with a name.
    pub entries: Vec<ListEntry>,
}

/// Reads a file in any of the formats. Aliases that their list calls weak are left out.
pub fn read(bytes: &[u8]) -> Result<ListFile> {
    if bytes.len() > MAX_FILE_BYTES {
        return Err(ErrorCode::ImportTooLarge.with("expected", MAX_FILE_BYTES));
    }
    let (text, _, is_damaged) = xml_tree::encoding_of(bytes).decode(bytes);
    let mut file = match xml_tree::root_name(text.trim_start()).as_deref() {
        Some(root @ ("CONSOLIDATED_LIST" | "export" | "sdnList")) => {
            if is_damaged {
                return Err(formats::text::misfit(&text, xml_tree::encoding_of(bytes)));
            }
            let tree = xml_tree::parse(&text, Profile::Data)
                .map_err(|error| ErrorCode::SanctionsXml.with("value", error.position))?;
            match root {
                "export" => read_eu(&tree.root),
                "sdnList" => read_ofac(&tree.root),
                _ => read_un(&tree.root),
            }
        }
        // Any other XML is unknown, but HTML may hold a table.
        Some(root) if !["html", "table"].contains(&root.to_lowercase().as_str()) => {
            return Err(ErrorCode::SanctionsFormat.into());
        }
        _ => {
            // OFAC ends its files with the end-of-file character of DOS.
            let end = bytes.trim_ascii_end().strip_suffix(b"\x1a");
            let bytes = end.unwrap_or(bytes);
            let cleaned = without_controls(bytes);
            read_table(&read_all_cells(cleaned.as_ref().map_or(bytes, String::as_bytes))?)?
        }
    };
    let mut names = 0;
    for entry in &mut file.entries {
        tidy(entry);
        names += entry.names.len();
        // An alias counts only once it has found its entry.
        if names > MAX_NAMES && !file.is_aliases {
            return Err(too_many_error());
        }
    }
    file.entries.retain(|entry| !entry.names.is_empty());
    if file.entries.is_empty() {
        return Err(ErrorCode::SanctionsFormat.into());
    }
    Ok(file)
}

/// Replaces the control characters of a UTF-8 file by spaces: they are the publisher's slips, not a sign of a damaged
/// download. `None` for any other file.
fn without_controls(bytes: &[u8]) -> Option<String> {
    let text = std::str::from_utf8(bytes).ok().filter(|text| !text.contains('\0'))?;
    Some(text.replace(|c: char| c.is_control() && !c.is_whitespace(), " "))
}

/// Puts each text on one line of bounded length, and drops empty and repeated names.
pub(super) fn tidy(entry: &mut ListEntry) {
    let texts = [&mut entry.reference, &mut entry.programme, &mut entry.details];
    for text in texts.into_iter().chain(&mut entry.names) {
        let words: Vec<&str> = text.split(|c: char| c.is_whitespace() || c.is_control()).collect();
        *text = join(words, " ").chars().take(MAX_TEXT_CHARS).collect();
    }
    let mut seen = BTreeSet::new();
    let is_kept = |name: &String| name.contains(char::is_alphanumeric) && seen.insert(name.to_lowercase());
    entry.names.retain(is_kept);
}

fn join<'a>(texts: impl IntoIterator<Item = &'a str>, separator: &str) -> String {
    let filled: Vec<&str> = texts.into_iter().filter(|text| !text.is_empty()).collect();
    filled.join(separator)
}

fn join_distinct<'a>(texts: impl IntoIterator<Item = &'a str>) -> String {
    let mut seen = BTreeSet::new();
    join(texts.into_iter().filter(|text| seen.insert(*text)), "; ")
}

/// The text of a child element or attribute.
fn text_of<'a>(node: &'a Node, name: &str) -> &'a str {
    let child = node.children.iter().find(|child| child.name == name);
    child.map_or("", |child| child.text.as_str())
}

/// The children whose name ends like this.
fn children<'a>(node: &'a Node, ending: &'a str) -> impl Iterator<Item = &'a Node> {
    node.children.iter().filter(move |child| child.name.ends_with(ending))
}

/// For each `(child, member)`, the text of that member in every such child.
fn members<'a>(node: &'a Node, paths: &[(&'a str, &str)]) -> Vec<&'a str> {
    let mut texts = Vec::new();
    for &(child, member) in paths {
        texts.extend(children(node, child).map(|child| text_of(child, member)));
    }
    texts
}

fn xml_file(format: SanctionsFormat, generated: &str, entries: Vec<ListEntry>) -> ListFile {
    ListFile {
        format,
        is_aliases: false,
        date: generated.get(..10).map(str::to_owned),
        entries,
    }
}

fn read_ofac(root: &Node) -> ListFile {
    // As in OFAC's CSV files, so that clearances hold for both.
    let name = |node: &Node| join(["lastName", "firstName"].map(|part| text_of(node, part)), ", ");
    let entry = |node: &Node| {
        let items = |list: &'static str| children(node, list).flat_map(|list| &list.children);
        let aliases = items("akaList").filter(|alias| text_of(alias, "category") != "weak");
        let mut details = vec![text_of(node, "sdnType")];
        details.extend(items("dateOfBirthList").map(|birth| text_of(birth, "dateOfBirth")));
        details.extend(items("addressList").flat_map(|place| ["city", "country"].map(|part| text_of(place, part))));
        details.push(text_of(node, "remarks"));
        ListEntry {
            reference: text_of(node, "uid").to_owned(),
            names: [node].into_iter().chain(aliases).map(name).collect(),
            programme: join_distinct(items("programList").map(|one| one.text.as_str())),
            details: join_distinct(details),
        }
    };
    let published = members(root, &[("publshInformation", "Publish_Date")]).concat();
    let day = NaiveDate::parse_from_str(&published, "%m/%d/%Y").map(|day| day.to_string());
    let entries = children(root, "sdnEntry").map(entry).collect();
    xml_file(SanctionsFormat::Ofac, &day.unwrap_or_default(), entries)
}

fn read_un(root: &Node) -> ListFile {
    let entry = |node: &Node| {
        let parts = ["FIRST_NAME", "SECOND_NAME", "THIRD_NAME", "FOURTH_NAME"].map(|part| text_of(node, part));
        let mut names = vec![join(parts, " "), text_of(node, "NAME_ORIGINAL_SCRIPT").to_owned()];
        for alias in children(node, "_ALIAS").filter(|alias| text_of(alias, "QUALITY") != "Low") {
            names.extend(text_of(alias, "ALIAS_NAME").split(';').map(str::to_owned));
        }
        let details = [
            ("_DATE_OF_BIRTH", "DATE"),
            ("_DATE_OF_BIRTH", "YEAR"),
            ("NATIONALITY", "VALUE"),
            ("_ADDRESS", "CITY"),
            ("_ADDRESS", "COUNTRY"),
        ];
        ListEntry {
            reference: text_of(node, "REFERENCE_NUMBER").to_owned(),
            names,
            programme: text_of(node, "UN_LIST_TYPE").to_owned(),
            details: join_distinct(members(node, &details).into_iter().chain([text_of(node, "COMMENTS1")])),
        }
    };
    let groups = children(root, "INDIVIDUALS").chain(children(root, "ENTITIES"));
    let entries = groups.flat_map(|group| &group.children).map(entry).collect();
    xml_file(SanctionsFormat::Un, text_of(root, "dateGenerated"), entries)
}

fn read_eu(root: &Node) -> ListFile {
    let name = |alias: &Node| match text_of(alias, "wholeName") {
        "" => join(
            ["firstName", "middleName", "lastName"].map(|part| text_of(alias, part)),
            " ",
        ),
        whole => whole.to_owned(),
    };
    let entry = |node: &Node| {
        let mut aliases: Vec<&Node> = children(node, "nameAlias").collect();
        // Weak aliases are dropped, unless the entry has no other name.
        if aliases.iter().any(|alias| text_of(alias, "strong") != "false") {
            aliases.retain(|alias| text_of(alias, "strong") != "false");
        }
        let details = [
            ("subjectType", "code"),
            ("birthdate", "birthdate"),
            ("citizenship", "countryDescription"),
            ("address", "city"),
            ("address", "countryDescription"),
        ];
        let reference = match text_of(node, "euReferenceNumber") {
            "" => text_of(node, "logicalId"),
            number => number,
        };
        ListEntry {
            reference: reference.to_owned(),
            names: aliases.into_iter().map(name).collect(),
            programme: join_distinct(members(node, &[("regulation", "programme")])),
            details: join_distinct(members(node, &details).into_iter().chain([text_of(node, "remark")])),
        }
    };
    let entries = children(root, "sanctionEntity").map(entry).collect();
    xml_file(SanctionsFormat::Eu, text_of(root, "generationDate"), entries)
}

fn cell(row: &[Cell], column: usize) -> &str {
    let text = row.get(column).map_or("", |cell| cell.text.as_str());
    if text == OFAC_EMPTY { "" } else { text }
}

fn read_table(sheets: &[Vec<Vec<Cell>>]) -> Result<ListFile> {
    let mut file = ListFile {
        format: SanctionsFormat::Table,
        is_aliases: false,
        date: None,
        entries: Vec::new(),
    };
    for rows in sheets {
        let header = find_header(rows);
        let first = rows.first().map_or(&[][..], Vec::as_slice);
        // OFAC's files have no header, so the first row tells them apart. Each row begins with an entry's number. In
        // the files of aliases and of addresses, the second column is a number too. An alias then has its type: also,
        // formerly or now known as.
        let is_number = |row: &[Cell], column: usize| cell(row, column).parse::<u32>().is_ok();
        let is_aliases = is_number(first, 1) && ["aka", "fka", "nka"].contains(&cell(first, 2));
        // The main file is known by its width and by OFAC's mark for an empty field.
        let is_main =
            first.len() == OFAC_MAIN_COLUMNS && !is_number(first, 1) && first.iter().any(|one| one.text == OFAC_EMPTY);
        if is_number(first, 0) && (is_main || is_aliases) {
            file.format = SanctionsFormat::Ofac;
            file.is_aliases = is_aliases;
            let width = if is_main { OFAC_MAIN_COLUMNS } else { OFAC_ALIAS_COLUMNS };
            for row in rows {
                // A download that broke off must not replace the whole list.
                if !is_number(row, 0) || row.len() < width {
                    return Err(ErrorCode::SanctionsRow.with("value", cell(row, 0)));
                }
                file.entries.push(ofac_entry(row, is_aliases));
            }
        } else if let Some(header) = header {
            file.entries.extend(table_entries(&rows[header], &rows[header + 1..])?);
        }
    }
    Ok(file)
}

/// A row of the main file has the number in column 0, the name in 1 and the programmes in 3. Type, title, vessel flag
/// and remarks (2, 4, 9 and 11) become the details. A row of the file of aliases has the name in column 3.
fn ofac_entry(row: &[Cell], is_alias: bool) -> ListEntry {
    let mut entry = ListEntry {
        reference: cell(row, 0).to_owned(),
        names: vec![cell(row, if is_alias { 3 } else { 1 }).to_owned()],
        ..ListEntry::default()
    };
    if !is_alias {
        entry.programme = cell(row, 3).replace("] [", "; ");
        entry.details = join([2, 4, 9, 11].map(|column| cell(row, column)), "; ");
    }
    entry
}

/// The columns that have one of these headings.
fn columns(header: &[Cell], headings: &str) -> Vec<usize> {
    let fits = |column: &usize| {
        let key = spelling_key(header[*column].text.split(['(', '（', '[']).next().unwrap_or_default());
        // `Alias 2` is one more alias, whereas `Name 2` is a part of the name.
        let key = match headings {
            ALIAS_HEADINGS => key.trim_end_matches(|c: char| c.is_ascii_digit()),
            _ => key.as_str(),
        };
        headings.split_whitespace().any(|heading| heading == key)
    };
    (0..header.len()).filter(fits).collect()
}

/// Of the rows with a heading of names, the one with the most known headings: a letterhead may have `Company:` too.
fn find_header(rows: &[Vec<Cell>]) -> Option<usize> {
    let count = |at: usize, kinds: &[&str]| kinds.iter().map(|kind| columns(&rows[at], kind).len()).sum::<usize>();
    let names = |at: usize| count(at, &[NAME_HEADINGS, NAME_PART_HEADINGS]);
    let others = [ALIAS_HEADINGS, REFERENCE_HEADINGS, PROGRAMME_HEADINGS, DETAIL_HEADINGS];
    let is_label = |at: usize| rows[at].iter().any(|one| one.text.ends_with([':', '：']));
    let candidates = (0..rows.len().min(HEADER_SEARCH_ROWS)).filter(|at| names(*at) > 0);
    candidates.min_by_key(|at| (Reverse(names(*at) + count(*at, &others)), is_label(*at)))
}

fn cells<'a>(row: &'a [Cell], columns: &[usize]) -> Vec<&'a str> {
    columns.iter().map(|column| cell(row, *column)).collect()
}

fn table_entries(header: &[Cell], rows: &[Vec<Cell>]) -> Result<Vec<ListEntry>> {
    let mut whole = columns(header, NAME_HEADINGS);
    let mut parts = columns(header, NAME_PART_HEADINGS);
    // Beside a column of first names alone, `Name` is the surname.
    if parts.len() == 1 {
        parts.extend(columns(header, "name"));
        whole.retain(|column| !parts.contains(column));
    }
    let aliases = columns(header, ALIAS_HEADINGS);
    let references = columns(header, REFERENCE_HEADINGS);
    let programmes = columns(header, PROGRAMME_HEADINGS);
    let details = columns(header, DETAIL_HEADINGS);
    let mut entries: Vec<ListEntry> = Vec::new();
    for row in rows {
        let mut names: Vec<String> = cells(row, &whole).into_iter().map(str::to_owned).collect();
        names.push(join(cells(row, &parts), " "));
        for text in cells(row, &aliases) {
            names.extend(text.split([';', '；', '|', '、']).map(str::to_owned));
        }
        // A name that was decoded wrongly would never match, and nobody would notice.
        if let Some(name) = names.iter().find(|name| name.contains(char::REPLACEMENT_CHARACTER)) {
            return Err(ErrorCode::SanctionsRow.with("value", name));
        }
        let reference = references.first().map_or("", |column| cell(row, *column));
        match entries.last_mut() {
            // Some lists have a row for each name of an entry.
            Some(last) if !reference.is_empty() && last.reference == reference => last.names.extend(names),
            _ => entries.push(ListEntry {
                reference: reference.to_owned(),
                names,
                programme: join_distinct(cells(row, &programmes)),
                details: join_distinct(cells(row, &details)),
            }),
        }
    }
    Ok(entries)
}
