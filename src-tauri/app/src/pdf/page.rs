//! The document model for PDFs. Everything is rows of cells, a paragraph being a single cell, so one algorithm
//! ([`layout`](super::layout)) handles all content.

/// The style of a line of text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Style {
    /// The document's title.
    Title,
    /// A section heading.
    Heading,
    /// Emphasised text.
    Strong,
    /// Body text.
    Plain,
    /// Labels and secondary text.
    Muted,
}

impl Style {
    /// The font size in points.
    pub(super) const fn size(self) -> f32 {
        match self {
            Self::Title => 19.0,
            Self::Heading => 11.5,
            Self::Strong | Self::Plain => 9.0,
            Self::Muted => 7.5,
        }
    }

    /// The line height.
    pub(super) const fn leading(self) -> f32 {
        match self {
            Self::Title => 25.0,
            Self::Heading => 16.0,
            Self::Strong | Self::Plain => 12.5,
            Self::Muted => 10.5,
        }
    }

    /// Each font has one weight, so bold is simulated by stroking the glyphs.
    pub(super) const fn is_bold(self) -> bool {
        matches!(self, Self::Title | Self::Heading | Self::Strong)
    }
}

/// Stacked lines of styled text; empty ones are omitted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Cell(pub(super) Vec<(Style, String)>);

impl Cell {
    pub(super) fn new(style: Style, text: impl Into<String>) -> Self {
        Self::default().with_line(style, text)
    }

    /// Appends a line.
    pub(super) fn with_line(mut self, style: Style, text: impl Into<String>) -> Self {
        let text = text.into();
        if !text.is_empty() {
            self.0.push((style, text));
        }
        self
    }

    /// Appends the lines of another cell.
    pub(super) fn with_lines_of(mut self, other: impl Into<Self>) -> Self {
        self.0.extend(other.into().0);
        self
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl<T: Into<String>> From<T> for Cell {
    fn from(text: T) -> Self {
        Self::new(Style::Plain, text)
    }
}

/// The semantic role of a section, also used for screen readers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SectionKind {
    Title,
    Heading,
    Text,
    Table,
}

/// A column.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Column {
    /// Its relative width.
    pub(super) share: f32,
    /// Whether it is right-aligned.
    pub(super) right: bool,
}

const FULL_WIDTH: Column = left_column(1.0);

/// A column of texts.
pub(super) const fn left_column(share: f32) -> Column {
    Column { share, right: false }
}

/// A column of numbers.
pub(super) const fn right_column(share: f32) -> Column {
    Column { share, right: true }
}

/// A group of rows: a title, heading, text or table.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Section {
    pub(super) kind: SectionKind,
    pub(super) columns: Vec<Column>,
    /// Column headings, repeated on each page.
    pub(super) head: Vec<Cell>,
    pub(super) rows: Vec<Vec<Cell>>,
    /// Number of trailing total rows, which are never alone on a page.
    pub(super) sums: usize,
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

    /// A table without the columns that are empty in every row.
    pub(super) fn table(columns: Vec<(Column, String)>, rows: Vec<Vec<Cell>>) -> Self {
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

    /// Marks this many trailing rows as totals.
    pub(super) fn with_total_rows(self, sums: usize) -> Self {
        Self { sums, ..self }
    }
}

/// A whole document before pagination.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Sheet {
    /// Its type and number: `Commercial invoice JL-2026-117`.
    pub(super) title: String,
    pub(super) sections: Vec<Section>,
    /// Number of leading sections that are next to the QR code.
    pub(super) header_sections: usize,
}

impl Sheet {
    /// A sheet issued by this firm. The subtitle holds the title in another language and the copy notice.
    pub(super) fn new(by: &str, title: String, subtitle: impl Into<Cell>) -> Self {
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
            title,
            header_sections: parts.len(),
            sections: parts,
        }
    }

    pub(super) fn add_heading(&mut self, text: impl Into<String>) {
        let cell = Cell::new(Style::Heading, text);
        self.sections
            .push(Section::plain(SectionKind::Heading, vec![FULL_WIDTH], vec![vec![cell]]));
    }

    /// Adds paragraphs unless they are empty.
    pub(super) fn add_text(&mut self, cell: impl Into<Cell>) {
        let cell = cell.into();
        if !cell.is_empty() {
            self.sections
                .push(Section::plain(SectionKind::Text, vec![FULL_WIDTH], vec![vec![cell]]));
        }
    }

    /// Adds the two parties side by side.
    pub(super) fn add_parties(&mut self, sides: [Cell; 2]) {
        self.add_grid(2, sides.into_iter());
    }

    /// Adds labelled values in three columns, skipping empty ones.
    pub(super) fn add_facts(&mut self, facts: Vec<Cell>) {
        self.add_grid(3, facts.into_iter());
    }

    fn add_grid(&mut self, count: usize, cells: impl Iterator<Item = Cell>) {
        let cells: Vec<Cell> = cells.filter(|cell| !cell.is_empty()).collect();
        let rows = cells.chunks(count).map(<[Cell]>::to_vec).collect();
        self.sections
            .push(Section::plain(SectionKind::Text, vec![FULL_WIDTH; count], rows));
    }

    /// Adds a table unless it has no rows.
    pub(super) fn add_table(&mut self, table: Section) {
        if !table.rows.is_empty() {
            self.sections.push(table);
        }
    }

    /// Adds space for a signature and stamp under these labels.
    pub(super) fn add_signature_fields(&mut self, names: [String; 2]) {
        let field = |name: String| Cell::new(Style::Muted, name).with_line(Style::Plain, "\n\n\n");
        self.sections.push(Section::plain(
            SectionKind::Table,
            vec![FULL_WIDTH; 2],
            vec![names.map(field).to_vec()],
        ));
    }
}
