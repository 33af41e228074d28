-- views.db: tables and a search index derived from ledger.db. It may be deleted at any time.
CREATE TABLE progress(height INTEGER NOT NULL, code TEXT NOT NULL, network BLOB NOT NULL, zone TEXT NOT NULL);
CREATE TABLE rows(
  id INTEGER PRIMARY KEY, subject TEXT NOT NULL UNIQUE, type TEXT NOT NULL, number TEXT NOT NULL, name TEXT NOT NULL,
  status TEXT NOT NULL, place TEXT NOT NULL, at TEXT NOT NULL, due TEXT NOT NULL, expected TEXT NOT NULL,
  exceptions INTEGER NOT NULL, single INTEGER NOT NULL, owner TEXT NOT NULL, other TEXT NOT NULL, shipment TEXT NOT NULL,
  quantity INTEGER NOT NULL, code TEXT NOT NULL,
  -- recall: 'own', 'inherited' from a source, of some of its 'lots', 'unknown', or empty.
  recall TEXT NOT NULL, discrepancy INTEGER NOT NULL,
  -- What the filter chips test (chips.rs), a shipment's day of departure, and the run of its train while it is open.
  flags INTEGER NOT NULL, late_after TEXT, expired_after TEXT, arriving_after TEXT, keeper TEXT, recipient TEXT, day TEXT, run TEXT,
  -- See stored_row.rs.
  members TEXT NOT NULL, row BLOB NOT NULL);
-- The two usual orders, and what the chips count, so that the wide rows are read only for the page.
CREATE INDEX rows_type_at ON rows(type, at);
CREATE INDEX rows_type_number ON rows(type, number);
CREATE INDEX rows_chips ON rows(type, status, flags, late_after, expired_after, arriving_after, keeper, recipient, day, expected);
CREATE INDEX rows_run ON rows(run, flags) WHERE run IS NOT NULL;
CREATE INDEX firms_en ON rows(lower(members ->> '$.name.en')) WHERE type IN ('party', 'partner');
CREATE INDEX firms_zh ON rows(lower(members ->> '$.name.zh')) WHERE type IN ('party', 'partner');
CREATE INDEX firms_de ON rows(lower(members ->> '$.name.de')) WHERE type IN ('party', 'partner');
CREATE INDEX rows_code ON rows(code) WHERE code <> '';
-- The numbers of a series in the order of their counters (series.rs). For IN, each write would build a table.
CREATE INDEX rows_series ON rows(type, length(number), number) WHERE type = 'order' OR type = 'invoice' OR type = 'shipment' OR type = 'partner';
-- The rows that no query finds (hidden.rs).
CREATE TABLE hidden(id INTEGER PRIMARY KEY);
-- The partners that are linked to a member.
CREATE TABLE linked(id INTEGER PRIMARY KEY, member TEXT NOT NULL);
-- Bitmaps of the rows that count for the same chips (row_groups.rs); bit n of a word is the id 64 * word + n.
CREATE TABLE row_groups(
  type TEXT NOT NULL, status TEXT NOT NULL, flags INTEGER NOT NULL, word INTEGER NOT NULL, bits INTEGER NOT NULL,
  PRIMARY KEY(type, status, flags, word)) WITHOUT ROWID;
-- Shipments by number, party and conveyance (shipments.rs), and the folds over their records (journey.rs).
CREATE TABLE keys(key TEXT NOT NULL, id INTEGER NOT NULL, PRIMARY KEY(key, id)) WITHOUT ROWID;
CREATE TABLE journeys(id INTEGER PRIMARY KEY, journey TEXT NOT NULL);
-- Shipments by package mark.
CREATE TABLE marks(mark TEXT NOT NULL, subject TEXT NOT NULL, PRIMARY KEY(mark, subject)) WITHOUT ROWID;
-- The parties to each open transaction, so that a firm finds its own without scanning all.
CREATE TABLE parts(party INTEGER NOT NULL, id INTEGER NOT NULL, PRIMARY KEY(party, id)) WITHOUT ROWID;
CREATE INDEX parts_id ON parts(id);
-- The inputs of lots and items and the contents of shipments, for propagating recalls and locating shipped goods.
CREATE TABLE sources(derived TEXT NOT NULL, source TEXT NOT NULL, PRIMARY KEY(derived, source)) WITHOUT ROWID;
CREATE INDEX sources_source ON sources(source, derived);
-- What disclosures say of lots and items whose records are withheld. The app derives it from the files that it stores.
CREATE TABLE disclosed(subject TEXT PRIMARY KEY, goods TEXT NOT NULL) WITHOUT ROWID;
-- The recalled lots and items of each product.
CREATE TABLE recalled(product TEXT NOT NULL, lot TEXT NOT NULL, goods TEXT NOT NULL, PRIMARY KEY(product, lot, goods)) WITHOUT ROWID;
-- The latest count of a shipment's packages; NULL after packing.
CREATE TABLE counts(shipment TEXT PRIMARY KEY, at TEXT NOT NULL, packages INTEGER) WITHOUT ROWID;
-- Rows that a light node built before it had all the subjects they reference.
CREATE TABLE awaited(missing TEXT NOT NULL, subject TEXT NOT NULL, PRIMARY KEY(missing, subject)) WITHOUT ROWID;
-- The marketplace filter columns, apart from the wide rows, so that 100,000 offers are scanned in milliseconds.
CREATE TABLE offers(id INTEGER PRIMARY KEY, origin TEXT NOT NULL, chapter TEXT NOT NULL, seller INTEGER);
CREATE INDEX offers_origin ON offers(origin, seller);
CREATE INDEX offers_seller ON offers(seller);
-- The period in which evidence backs a listing's claim; no record marks the expiry of a certificate.
CREATE TABLE backed(
  offer INTEGER NOT NULL, evidence TEXT NOT NULL, about TEXT NOT NULL, since TEXT NOT NULL, until TEXT NOT NULL);
CREATE INDEX backed_offer ON backed(offer);
CREATE INDEX backed_evidence ON backed(evidence);
-- The sealed names that were opened to this firm. The app derives them from its private fields.
CREATE TABLE opened(subject TEXT PRIMARY KEY, name TEXT NOT NULL) WITHOUT ROWID;
-- Likewise the sealed places and texts.
CREATE TABLE opened_texts(token TEXT PRIMARY KEY, text TEXT NOT NULL) WITHOUT ROWID;
-- The rows that show a sealed name or text, by the first bytes of the firm's index key or of the token's hash.
CREATE TABLE shown(firm INTEGER NOT NULL, id INTEGER NOT NULL, PRIMARY KEY(firm, id)) WITHOUT ROWID;
-- The search texts (text_search.rs): a line for each id of a block, empty for those of other types.
CREATE TABLE texts(type TEXT NOT NULL, block INTEGER NOT NULL, lines TEXT NOT NULL, UNIQUE(type, block));
CREATE INDEX texts_block ON texts(block);
-- Their trigram index, and the blocks that have changed since they were indexed (text_index.rs).
CREATE TABLE slices(key INTEGER PRIMARY KEY, bits BLOB NOT NULL);
CREATE TABLE unindexed(block INTEGER PRIMARY KEY);
-- Snapshots of the app's folds over a subject's records. code: identifies the code that produced it.
CREATE TABLE folded(subject TEXT PRIMARY KEY, code TEXT NOT NULL, body BLOB NOT NULL);
