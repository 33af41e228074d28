//! Classifies the pages of an SQLite file by table and page type. See <https://www.sqlite.org/fileformat2.html>,
//! sections 1.3, 1.5 and 1.6.

use rusqlite::Connection;
use std::collections::BTreeMap;
use std::path::Path;

/// Page size in bytes.
pub const PAGE_SIZE: usize = 8192;

/// The pages of a file, grouped by kind, such as `blocks leaf`.
pub struct PageMap {
    bytes: Vec<u8>,
    pub kinds: BTreeMap<String, Vec<usize>>,
    /// Content bytes of each overflow page, not counting the pointer to the next page.
    pub overflow_bytes: BTreeMap<usize, usize>,
}

fn read_varint(bytes: &[u8]) -> (usize, usize) {
    let mut value = 0;
    for (offset, byte) in bytes.iter().take(8).enumerate() {
        value = value << 7 | usize::from(byte & 0x7f);
        if byte & 0x80 == 0 {
            return (value, offset + 1);
        }
    }
    (value << 8 | usize::from(bytes[8]), 9)
}

impl PageMap {
    pub fn from_file(file: &Path) -> Self {
        let connection = Connection::open(file).unwrap();
        let mut statement = connection
            .prepare("SELECT name, rootpage FROM sqlite_schema WHERE rootpage > 0")
            .unwrap();
        let roots = statement
            .query_map([], |row| Ok((row.get::<_, String>(0)?, row.get::<_, u32>(1)?)))
            .unwrap();
        let roots: Vec<(String, u32)> = roots.map(Result::unwrap).collect();
        let mut pages = Self {
            bytes: std::fs::read(file).unwrap(),
            kinds: BTreeMap::new(),
            overflow_bytes: BTreeMap::new(),
        };
        assert_eq!(pages.bytes.len() % PAGE_SIZE, 0);
        pages.walk_btree("schema", 1);
        for (name, root) in roots {
            pages.walk_btree(&name, root as usize);
        }
        pages.walk_freelist();
        let known: usize = pages.kinds.values().map(Vec::len).sum();
        assert_eq!(known, pages.bytes.len() / PAGE_SIZE, "every page has exactly one kind");
        pages
    }

    fn read_u32(&self, offset: usize) -> usize {
        u32::from_be_bytes(self.bytes[offset..offset + 4].try_into().unwrap()) as usize
    }

    fn read_u16(&self, offset: usize) -> usize {
        u16::from_be_bytes(self.bytes[offset..offset + 2].try_into().unwrap()).into()
    }

    fn add_page(&mut self, name: &str, kind: &str, page: usize) {
        self.kinds.entry(format!("{name} {kind}")).or_default().push(page);
    }

    fn walk_btree(&mut self, name: &str, page: usize) {
        let start = (page - 1) * PAGE_SIZE;
        let head = start + if page == 1 { 100 } else { 0 };
        let kind = self.bytes[head];
        let interior = matches!(kind, 2 | 5);
        let table = matches!(kind, 5 | 13);
        assert!(matches!(kind, 2 | 5 | 10 | 13), "page {page} of {name} is a {kind}");
        self.add_page(name, if interior { "interior" } else { "leaf" }, page);
        let cells = self.read_u16(head + 3);
        let pointers = head + if interior { 12 } else { 8 };
        for cell in 0..cells {
            let mut offset = start + self.read_u16(pointers + 2 * cell);
            if interior {
                let child = self.read_u32(offset);
                self.walk_btree(name, child);
                offset += 4;
            }
            if !(interior && table) {
                let (size, length) = read_varint(&self.bytes[offset..]);
                offset += length;
                if table {
                    offset += read_varint(&self.bytes[offset..]).1;
                }
                self.walk_overflow(name, offset, size, table);
            }
        }
        if interior {
            let child = self.read_u32(head + 8);
            self.walk_btree(name, child);
        }
    }

    fn walk_overflow(&mut self, name: &str, offset: usize, size: usize, table: bool) {
        let max_local = if table {
            PAGE_SIZE - 35
        } else {
            (PAGE_SIZE - 12) * 64 / 255 - 23
        };
        if size <= max_local {
            return;
        }
        let min_local = (PAGE_SIZE - 12) * 32 / 255 - 23;
        let candidate = min_local + (size - min_local) % (PAGE_SIZE - 4);
        let local = if candidate <= max_local { candidate } else { min_local };
        let mut page = self.read_u32(offset + local);
        let mut remaining = size - local;
        while page != 0 {
            self.add_page(name, "overflow", page);
            self.overflow_bytes.insert(page, remaining.min(PAGE_SIZE - 4));
            remaining -= remaining.min(PAGE_SIZE - 4);
            page = self.read_u32((page - 1) * PAGE_SIZE);
        }
    }

    fn walk_freelist(&mut self) {
        let mut trunk = self.read_u32(32);
        while trunk != 0 {
            let offset = (trunk - 1) * PAGE_SIZE;
            self.add_page("free", "trunk", trunk);
            for leaf in 0..self.read_u32(offset + 4) {
                let page = self.read_u32(offset + 8 + 4 * leaf);
                self.add_page("free", "leaf", page);
            }
            trunk = self.read_u32(offset);
        }
    }
}
