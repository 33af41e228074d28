//! The layout description from which PDFs and spreadsheets are written. Everything is rows of cells, a paragraph being
//! a single cell, so one algorithm ([`layout`](super::layout)) handles all content.

use crate::picture::Picture;

/// The style of a line of text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// The document's title.
    Title,
    FormTitle,
    /// A section heading.
    Heading,
    /// Emphasised text.
    Strong,
    /// Body text.
    Plain,
    /// Labels and secondary text.
    Muted,
    /// The text in a form's boxes.
    Compact,
    /// Emphasised text in a form's boxes.
    CompactStrong,
    /// Black text on a product label: its size in half points, and whether it is bold.
    Label(u8, bool),
}

impl Style {
    /// The font size in points.
    pub const fn size(self) -> f32 {
        match self {
            Self::Title => 19.0,
            Self::FormTitle => 15.0,
            Self::Heading => 11.5,
            Self::Strong | Self::Plain => 9.0,
            Self::Compact | Self::CompactStrong => 8.0,
            Self::Muted => 7.5,
            Self::Label(half_points, _) => half_points as f32 / 2.0,
        }
    }

    /// The line height.
    pub const fn leading(self) -> f32 {
        match self {
            Self::Title => 25.0,
            Self::FormTitle => 20.0,
            Self::Heading => 16.0,
            Self::Strong | Self::Plain => 12.5,
            Self::Muted | Self::Compact | Self::CompactStrong => 10.5,
            Self::Label(..) => self.size() * 1.3,
        }
    }

    /// Each font has one weight, so bold is simulated by stroking the glyphs.
    pub(crate) const fn is_bold(self) -> bool {
        !matches!(self, Self::Plain | Self::Muted | Self::Compact | Self::Label(_, false))
    }
}

/// The horizontal alignment of a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Align {
    Left,
    Centre,
    Right,
}

/// Stacked lines of styled text; empty ones are omitted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cell {
    pub lines: Vec<(Style, String)>,
    /// What a spreadsheet stores instead of the text: `value × 10^(−scale)`.
    pub number: Option<(i128, usize)>,
    /// How many further columns it covers.
    pub extra_columns: usize,
    /// Overrides the alignment of its column.
    pub align: Option<Align>,
    /// Pictures side by side below the lines, each with its greatest width and height in points.
    pub pictures: Vec<(Picture, [u16; 2])>,
}

impl Cell {
    pub fn new(style: Style, text: impl Into<String>) -> Self {
        Self::default().with_line(style, text)
    }

    /// Appends a line.
    pub fn with_line(mut self, style: Style, text: impl Into<String>) -> Self {
        let text = text.into();
        if !text.is_empty() {
            self.lines.push((style, text));
        }
        self
    }

    /// Appends the lines of another cell.
    pub fn with_lines_of(mut self, other: impl Into<Self>) -> Self {
        self.lines.extend(other.into().lines);
        self
    }

    /// Marks its text as the number `value × 10^(−scale)`.
    pub fn with_number(mut self, value: impl Into<i128>, scale: usize) -> Self {
        self.number = Some((value.into(), scale));
        self
    }

    /// Makes it cover this many columns; its row then has fewer cells.
    pub fn spanning(mut self, columns: usize) -> Self {
        self.extra_columns = columns.saturating_sub(1);
        self
    }

    pub fn aligned(mut self, align: Align) -> Self {
        self.align = Some(align);
        self
    }

    /// Appends a picture, scaled to fit this width and height.
    pub fn with_picture(mut self, picture: Option<&Picture>, bounds: [u16; 2]) -> Self {
        self.pictures.extend(picture.map(|picture| (picture.clone(), bounds)));
        self
    }

    pub fn is_empty(&self) -> bool {
        self.lines.is_empty() && self.pictures.is_empty()
    }
}

impl<T: Into<String>> From<T> for Cell {
    fn from(text: T) -> Self {
        Self::new(Style::Plain, text)
    }
}

/// The semantic role of a section, also used for screen readers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SectionKind {
    Title,
    Heading,
    Text,
    Table,
    /// Labelled values, each in a ruled box.
    Boxes,
    /// A table with every cell ruled.
    Grid,
}

impl SectionKind {
    pub(crate) const fn is_table(self) -> bool {
        matches!(self, Self::Table | Self::Grid)
    }

    pub(crate) const fn is_ruled(self) -> bool {
        matches!(self, Self::Boxes | Self::Grid)
    }
}

/// The page format. All but the label are A4 (ISO 216).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Paper {
    /// Upright, with a filing margin and room for a QR code.
    Report,
    /// An upright form.
    Portrait,
    /// A wide form.
    Landscape,
    /// A sheet with many columns: laid out as A3, and scaled down in print.
    Spread,
    /// A thermal label of 100 × 150 mm.
    Label,
}

/// A column.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Column {
    /// Its part of the width that fitted columns leave; zero for a fitted column.
    pub share: f32,
    /// Whether it is right-aligned.
    pub right: bool,
}

const FULL_WIDTH: Column = left_column(1.0);

/// A column of texts.
pub const fn left_column(share: f32) -> Column {
    Column { share, right: false }
}

/// A column of numbers.
pub const fn right_column(share: f32) -> Column {
    Column { share, right: true }
}

/// A column that is as wide as its content, so that numbers are not wrapped.
pub const fn fitted_column(right: bool) -> Column {
    Column { share: 0.0, right }
}

/// A group of rows: a title, heading, text or table.
#[derive(Clone, Debug, PartialEq)]
pub struct Section {
    pub kind: SectionKind,
    pub columns: Vec<Column>,
    /// Column headings, repeated on each page.
    pub head: Vec<Cell>,
    pub rows: Vec<Vec<Cell>>,
    /// Number of trailing total rows, which are never alone on a page.
    pub sums: usize,
}

impl Section {
    fn plain(kind: SectionKind, columns: Vec<Column>, rows: Vec<Vec<Cell>>) -> Self {
        Self {
            kind,
            columns,
            head: Vec::new(),
            rows,
            sums: 0,
        }
    }

    /// One row of cells with these relative widths.
    pub(crate) fn row(kind: SectionKind, shares: &[f32], mut cells: Vec<Cell>) -> Self {
        cells.resize(shares.len(), Cell::default());
        Self::plain(kind, shares.iter().copied().map(left_column).collect(), vec![cells])
    }

    /// A table without the columns that are empty in every row.
    pub fn table(columns: Vec<(Column, String)>, rows: Vec<Vec<Cell>>) -> Self {
        let is_used = |column: usize| {
            rows.iter()
                .any(|row| row.get(column).is_some_and(|cell| !cell.is_empty()))
        };
        let used: Vec<bool> = (0..columns.len()).map(is_used).collect();
        let filter_used = |cells: Vec<Cell>| -> Vec<Cell> {
            let retained = cells.into_iter().zip(&used).filter(|(_, used)| **used);
            retained.map(|(cell, _)| cell).collect()
        };
        let (columns, head): (Vec<Column>, Vec<Cell>) = columns
            .into_iter()
            .map(|(column, name)| (column, Cell::new(Style::Muted, name)))
            .unzip();
        let columns = columns.into_iter().zip(&used).filter(|(_, used)| **used);
        let is_named = head.iter().any(|name| !name.is_empty());
        Self {
            columns: columns.map(|(column, _)| column).collect(),
            head: if is_named { filter_used(head) } else { Vec::new() },
            ..Self::plain(
                SectionKind::Table,
                Vec::new(),
                rows.into_iter().map(filter_used).collect(),
            )
        }
    }

    /// Like [`Self::table`], with every cell ruled.
    pub fn grid(columns: Vec<(Column, String)>, rows: Vec<Vec<Cell>>) -> Self {
        let mut table = Self::table(columns, rows);
        for (style, _) in table.head.iter_mut().flat_map(|cell| &mut cell.lines) {
            *style = Style::CompactStrong;
        }
        table.kind = SectionKind::Grid;
        table
    }

    /// A table with every cell ruled, which keeps all its columns.
    pub fn ruled(columns: Vec<Column>, head: Vec<Cell>, rows: Vec<Vec<Cell>>) -> Self {
        let section = Self::plain(SectionKind::Grid, columns, rows);
        Self { head, ..section }
    }

    /// Appends a total row whose label covers the columns before the first value. `values` belong to the last columns.
    pub fn add_total_row(&mut self, label: Cell, mut values: Vec<Cell>) {
        let leading = values.iter().take_while(|cell| cell.is_empty()).count();
        let excess = (values.len() + 1).saturating_sub(self.columns.len());
        values.drain(..leading.max(excess).min(values.len()));
        let label = label.spanning(self.columns.len().saturating_sub(values.len()));
        self.rows.push([vec![label.aligned(Align::Right)], values].concat());
        self.sums += 1;
    }

    /// Marks this many trailing rows as totals.
    pub fn with_total_rows(self, sums: usize) -> Self {
        Self { sums, ..self }
    }
}

/// A whole document before pagination.
#[derive(Clone, Debug, PartialEq)]
pub struct Sheet {
    /// Its type and number: `Commercial invoice JL-2026-117`.
    pub title: String,
    /// Its type alone, which names its tab in a workbook.
    pub name: String,
    pub paper: Paper,
    pub sections: Vec<Section>,
    /// Number of leading sections that are next to the QR code.
    pub header_sections: usize,
}

impl Sheet {
    /// A sheet issued by this firm. The subtitle holds the copy notice.
    pub fn new(by: &str, title: String, subtitle: impl Into<Cell>) -> Self {
        let header_section = |kind, cell: Cell| {
            let rows = if cell.is_empty() { Vec::new() } else { vec![vec![cell]] };
            Section::plain(kind, vec![left_column(0.84), left_column(0.16)], rows)
        };
        let parts = vec![
            header_section(SectionKind::Text, Cell::new(Style::Strong, by)),
            header_section(SectionKind::Title, Cell::new(Style::Title, title.as_str())),
            header_section(SectionKind::Text, subtitle.into()),
        ];
        Self {
            name: title.clone(),
            title,
            paper: Paper::Report,
            header_sections: parts.len(),
            sections: parts,
        }
    }

    /// An empty form with this type and number.
    pub fn form(name: &str, number: &str, paper: Paper) -> Self {
        Self {
            title: format!("{name} {number}").trim_end().to_owned(),
            name: name.to_owned(),
            paper,
            sections: Vec::new(),
            header_sections: 0,
        }
    }

    /// Adds a form's centred title.
    pub fn add_form_title(&mut self, title: Cell) {
        let rows = vec![vec![title.aligned(Align::Centre)]];
        self.sections
            .push(Section::plain(SectionKind::Title, vec![FULL_WIDTH], rows));
    }

    /// Adds a row of ruled boxes with these relative widths.
    pub fn add_boxes(&mut self, shares: &[f32], cells: Vec<Cell>) {
        self.add_row(SectionKind::Boxes, shares, cells);
    }

    /// Adds a row of cells with these relative widths, unless all are empty.
    pub fn add_row(&mut self, kind: SectionKind, shares: &[f32], cells: Vec<Cell>) {
        if cells.iter().any(|cell| !cell.is_empty()) {
            self.sections.push(Section::row(kind, shares, cells));
        }
    }

    pub fn add_heading(&mut self, text: impl Into<String>) {
        let cell = Cell::new(Style::Heading, text);
        self.sections
            .push(Section::plain(SectionKind::Heading, vec![FULL_WIDTH], vec![vec![cell]]));
    }

    /// Adds paragraphs unless they are empty.
    pub fn add_text(&mut self, cell: impl Into<Cell>) {
        let cell = cell.into();
        if !cell.is_empty() {
            self.sections
                .push(Section::plain(SectionKind::Text, vec![FULL_WIDTH], vec![vec![cell]]));
        }
    }

    /// Adds the two parties side by side.
    pub fn add_parties(&mut self, sides: [Cell; 2]) {
        self.add_grid(2, sides.into_iter());
    }

    /// Adds labelled values in three columns, skipping empty ones.
    pub fn add_facts(&mut self, facts: Vec<Cell>) {
        self.add_grid(3, facts.into_iter());
    }

    fn add_grid(&mut self, count: usize, cells: impl Iterator<Item = Cell>) {
        let cells: Vec<Cell> = cells.filter(|cell| !cell.is_empty()).collect();
        let rows = cells.chunks(count).map(<[Cell]>::to_vec).collect();
        self.sections
            .push(Section::plain(SectionKind::Text, vec![FULL_WIDTH; count], rows));
    }

    /// Adds a table unless it has no rows.
    pub fn add_table(&mut self, table: Section) {
        if !table.rows.is_empty() {
            self.sections.push(table);
        }
    }
}
