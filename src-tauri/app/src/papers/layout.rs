//! Where everything stands on sheets of A4 (ISO 216), in points from the upper left corner.

use super::page::{Cell, Column, Kind, Part, Sheet, Style};
use super::text::Faces;

/// A sheet.
pub(super) const SIZE: [f32; 2] = [595.28, 841.89];
/// Wide enough on the left to be filed.
const LEFT: f32 = 57.0;
const RIGHT: f32 = SIZE[0] - 43.0;
const TOP: f32 = 43.0;
/// Where the last line ends, and where begins what every page says.
const BOTTOM: f32 = SIZE[1] - 74.0;
const FOOT: f32 = SIZE[1] - 62.0;
/// The code in the upper right corner of the first page: left edge, upper edge, side.
pub(super) const CODE: [f32; 3] = [RIGHT - 66.0, TOP, 66.0];
/// Between columns.
const GAP: f32 = 9.0;
/// Above and below the texts of a table.
const PADDING: f32 = 3.5;
/// What is longer than a page begins where so much has room.
const BEGINNING: f32 = 54.0;

/// Part, row and cell that a text belongs to; the head of a table is its row 0.
pub(super) type Place = [usize; 3];

/// A line of text.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Mark {
    /// None: it stands on every page and is not read as part of the paper.
    pub(super) place: Option<Place>,
    /// Where its first letter stands on the line.
    pub(super) at: [f32; 2],
    pub(super) style: Style,
    pub(super) text: String,
}

/// A line from margin to margin.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Rule {
    pub(super) from: [f32; 2],
    pub(super) length: f32,
    /// It stands over sums.
    pub(super) dark: bool,
}

/// One page.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Page {
    pub(super) marks: Vec<Mark>,
    pub(super) rules: Vec<Rule>,
}

/// A column where it stands on the sheet.
#[derive(Clone, Copy)]
struct Strip {
    from: f32,
    width: f32,
    right: bool,
}

/// The lines of each cell of a row.
type Row = Vec<Vec<(Style, String)>>;

struct Pen<'a> {
    faces: &'a Faces,
    done: Vec<Page>,
    page: Page,
    /// Where the next row begins.
    y: f32,
    /// What is repeated when the page is turned: the head of the table that is being drawn.
    head: Option<(Vec<Strip>, Row)>,
}

/// Lays a paper out. `foot` stands at the end of every page, on the left and on the right; `{page}` and `{pages}` in it are numbers.
pub(super) fn pages(sheet: &Sheet, foot: &[String; 2], faces: &Faces) -> Vec<Page> {
    let mut pen = Pen {
        faces,
        done: Vec::new(),
        page: Page::default(),
        y: TOP,
        head: None,
    };
    for (number, part) in sheet.parts.iter().enumerate() {
        if number == sheet.beside_code {
            pen.y = pen.y.max(CODE[1] + CODE[2] + 4.0);
        }
        pen.part(number, part, sheet.parts.get(number + 1));
    }
    pen.turn();
    let count = pen.done.len().to_string();
    for number in 0..pen.done.len() {
        let filled = |text: &String| {
            let text = text.replace("{pages}", &count);
            Cell::new(Style::Soft, text.replace("{page}", &(number + 1).to_string()))
        };
        let strips = strips(&[super::page::left(0.7), super::page::right(0.3)]);
        let row = pen.cut(&strips, &foot.each_ref().map(filled), false);
        std::mem::swap(&mut pen.page, &mut pen.done[number]);
        pen.y = FOOT - PADDING;
        pen.rule(false);
        pen.y = FOOT;
        pen.draw(None, &strips, &mut slices(&row), SIZE[1]);
        std::mem::swap(&mut pen.page, &mut pen.done[number]);
    }
    pen.done
}

fn strips(columns: &[Column]) -> Vec<Strip> {
    let gaps = GAP * columns.len().saturating_sub(1) as f32;
    let whole: f32 = columns.iter().map(|column| column.share).sum();
    let mut from = LEFT;
    let strip = |column: &Column| {
        let strip = Strip {
            from,
            width: (RIGHT - LEFT - gaps) * column.share / whole,
            right: column.right,
        };
        from += strip.width + GAP;
        strip
    };
    columns.iter().map(strip).collect()
}

/// Above a part, and above and below each of its rows.
const fn spaces(kind: Kind) -> [f32; 2] {
    match kind {
        Kind::Title => [6.0, 0.0],
        Kind::Heading => [12.0, 2.0],
        Kind::Text => [0.0, 3.0],
        Kind::Table => [8.0, PADDING],
    }
}

fn height(row: &Row, padding: f32) -> f32 {
    let cells = row
        .iter()
        .map(|lines| lines.iter().map(|(style, _)| style.leading()).sum());
    cells.fold(0.0, f32::max) + 2.0 * padding
}

fn slices(row: &Row) -> Vec<&[(Style, String)]> {
    row.iter().map(Vec::as_slice).collect()
}

impl Pen<'_> {
    fn part(&mut self, number: usize, part: &Part, next: Option<&Part>) {
        let [before, padding] = spaces(part.kind);
        let (is_table, strips) = (part.kind == Kind::Table, strips(&part.columns));
        let rows: Vec<Row> = part.rows.iter().map(|row| self.cut(&strips, row, is_table)).collect();
        let head = self.cut(&strips, &part.head, true);
        if self.y > TOP {
            self.y += before;
        }
        for (at, row) in rows.iter().enumerate() {
            let with_sums = at + part.sums + 1 == rows.len();
            let together = if with_sums { &rows[at..] } else { &rows[at..=at] };
            let follows = match (part.kind, at) {
                (Kind::Heading, _) => next.map_or(0.0, |next| self.beginning(next)),
                (Kind::Table, 0) => height(&head, padding),
                _ => 0.0,
            };
            self.make_room(follows + together.iter().map(|row| height(row, padding)).sum::<f32>());
            if at == 0 && !head.is_empty() {
                self.row(Some([number, 0]), &strips, &head, padding);
                self.head = Some((strips.clone(), head.clone()));
            }
            if is_table {
                self.rule(part.sums > 0 && at + part.sums == rows.len());
            }
            self.row(Some([number, at + 1]), &strips, row, padding);
        }
        self.head = None;
    }

    /// What stands on the same page as the heading above a part: its head and first row.
    fn beginning(&self, part: &Part) -> f32 {
        let ([before, padding], strips) = (spaces(part.kind), strips(&part.columns));
        let rows = [Some(&part.head).filter(|head| !head.is_empty()), part.rows.first()];
        let rows = rows.into_iter().flatten().map(|row| self.cut(&strips, row, false));
        before + rows.map(|row| height(&row, padding)).sum::<f32>()
    }

    /// Cuts the texts of a row into lines. Empty cells of a table are there too, for whoever hears it read.
    fn cut(&self, strips: &[Strip], row: &[Cell], is_table: bool) -> Row {
        let cell = |(cell, strip): (&Cell, &Strip)| {
            let mut lines = Vec::new();
            for (style, text) in &cell.0 {
                let text = self.faces.known(text);
                let cut = self.faces.lines(&text, style.size(), strip.width);
                lines.extend(cut.into_iter().map(|line| (*style, line.to_owned())));
            }
            if lines.is_empty() && is_table {
                lines.push((Style::Soft, " ".to_owned()));
            }
            lines
        };
        row.iter().zip(strips).map(cell).collect()
    }

    /// Turns the page where so much has no room on it. What has none on an empty page either begins where it can.
    fn make_room(&mut self, needed: f32) {
        let head = self.head.as_ref().map_or(0.0, |(_, head)| height(head, PADDING));
        let needed = if TOP + head + needed > BOTTOM {
            BEGINNING
        } else {
            needed
        };
        if self.y + needed > BOTTOM {
            self.turn();
        }
    }

    fn turn(&mut self) {
        self.done.push(std::mem::take(&mut self.page));
        self.y = TOP;
        if let Some((strips, head)) = self.head.take() {
            self.row(None, &strips, &head, PADDING);
            self.head = Some((strips, head));
        }
    }

    /// Draws a row; what has no room goes on on the next page.
    fn row(&mut self, place: Option<[usize; 2]>, strips: &[Strip], row: &Row, padding: f32) {
        let mut rest = slices(row);
        loop {
            self.y += padding;
            self.draw(place, strips, &mut rest, BOTTOM);
            self.y += padding;
            if rest.iter().all(|lines| lines.is_empty()) {
                return;
            }
            self.turn();
            self.rule(false);
        }
    }

    /// Draws the lines that have room above `bottom`, and leaves the others.
    fn draw(&mut self, place: Option<[usize; 2]>, strips: &[Strip], rest: &mut [&[(Style, String)]], bottom: f32) {
        let (top, mut lowest) = (self.y, self.y);
        for (cell, (lines, strip)) in rest.iter_mut().zip(strips).enumerate() {
            let mut y = top;
            while let [(style, text), others @ ..] = *lines
                && y + style.leading() <= bottom
            {
                let x = match strip.right {
                    true => strip.from + strip.width - self.faces.width(text.trim_end(), style.size()),
                    false => strip.from,
                };
                self.page.marks.push(Mark {
                    place: place.map(|[part, row]| [part, row, cell]),
                    // Capitals are about 0.72 high, and stand in the middle of their line.
                    at: [x, y + (style.leading() + 0.72 * style.size()) / 2.0],
                    style: *style,
                    text: text.clone(),
                });
                y += style.leading();
                *lines = others;
            }
            lowest = lowest.max(y);
        }
        self.y = lowest;
    }

    fn rule(&mut self, dark: bool) {
        let (from, length) = ([LEFT, self.y], RIGHT - LEFT);
        self.page.rules.push(Rule { from, length, dark });
    }
}
