-- The read model. `id` is always that of the subject from which a row was derived: its id in `rows`, or a negative one
-- in `unconfirmed`. Days count from the start of the common era; times are Unix milliseconds.
CREATE TABLE model_progress(
  context TEXT NOT NULL, last_row INTEGER NOT NULL, sequence INTEGER NOT NULL, nonce INTEGER NOT NULL, latest INTEGER NOT NULL);
INSERT INTO model_progress VALUES('', 0, 0, 0, 0);
-- The rows up to `last_row` that were rewritten since, and the outbox as it was last seen.
CREATE TABLE rewritten(id INTEGER PRIMARY KEY);
CREATE TABLE seen_outbox(record BLOB PRIMARY KEY, subjects TEXT NOT NULL);
CREATE TABLE unconfirmed(id INTEGER PRIMARY KEY, subject TEXT NOT NULL UNIQUE);
CREATE TABLE stale(type TEXT NOT NULL, id INTEGER NOT NULL, PRIMARY KEY(type, id)) WITHOUT ROWID;
CREATE TABLE inputs(input INTEGER NOT NULL, id INTEGER NOT NULL, PRIMARY KEY(input, id)) WITHOUT ROWID;
-- Subjects and networks, which the other tables refer to by number.
CREATE TABLE identifiers(number INTEGER PRIMARY KEY, text TEXT NOT NULL UNIQUE);
CREATE TABLE derived(id INTEGER PRIMARY KEY, ledger INTEGER NOT NULL, type TEXT NOT NULL, at INTEGER NOT NULL, expires INTEGER);
CREATE INDEX derived_expires ON derived(expires) WHERE expires IS NOT NULL;

CREATE TABLE targets(key INTEGER PRIMARY KEY, role TEXT NOT NULL, target TEXT NOT NULL, total INTEGER NOT NULL, UNIQUE(role, target));
-- `data` may be compressed.
CREATE TABLE relations(
  key INTEGER NOT NULL, rank INTEGER NOT NULL, id INTEGER NOT NULL, position INTEGER NOT NULL, data TEXT,
  PRIMARY KEY(key, rank, id, position)) WITHOUT ROWID;
CREATE INDEX relations_id ON relations(id);

CREATE TABLE documents(
  id INTEGER PRIMARY KEY, type TEXT NOT NULL, day INTEGER, currency TEXT, total INTEGER, open INTEGER,
  late_since INTEGER, days_late INTEGER, is_cancelled INTEGER NOT NULL,
  orders TEXT, container TEXT, reference TEXT, bill_of_lading TEXT, sort_keys TEXT);
CREATE INDEX documents_day ON documents(type, day);
CREATE INDEX documents_cancelled ON documents(type) WHERE is_cancelled;

-- `product` is 0 for freight and fees.
CREATE TABLE sales(
  id INTEGER NOT NULL, position INTEGER NOT NULL, party INTEGER NOT NULL, product INTEGER NOT NULL, currency TEXT NOT NULL,
  month INTEGER NOT NULL, net INTEGER NOT NULL, opening INTEGER NOT NULL,
  PRIMARY KEY(id, position)) WITHOUT ROWID;
-- Their running sums. The keys of scope -1 are customers, those of 0 products, and those of a customer its products.
CREATE TABLE sales_sums(
  scope INTEGER NOT NULL, currency TEXT NOT NULL, key INTEGER NOT NULL, month INTEGER NOT NULL, net INTEGER NOT NULL,
  opening INTEGER NOT NULL, entries INTEGER NOT NULL,
  PRIMARY KEY(scope, currency, key, month)) WITHOUT ROWID;
CREATE TRIGGER sale_added AFTER INSERT ON sales BEGIN
  INSERT INTO sales_sums VALUES
    (-1, new.currency, new.party, new.month, new.net, new.opening, 1),
    (0, new.currency, new.product, new.month, new.net, new.opening, 1),
    (new.party, new.currency, new.product, new.month, new.net, new.opening, 1)
  ON CONFLICT DO UPDATE SET net = net + excluded.net, opening = opening + excluded.opening, entries = entries + excluded.entries;
END;
CREATE TRIGGER sale_removed AFTER DELETE ON sales BEGIN
  INSERT INTO sales_sums VALUES
    (-1, old.currency, old.party, old.month, -old.net, -old.opening, -1),
    (0, old.currency, old.product, old.month, -old.net, -old.opening, -1),
    (old.party, old.currency, old.product, old.month, -old.net, -old.opening, -1)
  ON CONFLICT DO UPDATE SET net = net + excluded.net, opening = opening + excluded.opening, entries = entries + excluded.entries;
END;

CREATE TABLE money_entries(
  id INTEGER NOT NULL, position INTEGER NOT NULL, record BLOB, party INTEGER NOT NULL, account TEXT NOT NULL,
  kind TEXT NOT NULL, day INTEGER NOT NULL, due INTEGER NOT NULL, currency TEXT NOT NULL, amount INTEGER,
  PRIMARY KEY(id, position)) WITHOUT ROWID;
CREATE INDEX money_entries_party ON money_entries(party);
-- The sums of each document's entries, unless they are known to be zero, so that settled business costs no time.
CREATE TABLE open_items(
  party INTEGER NOT NULL, account TEXT NOT NULL, currency TEXT NOT NULL, due INTEGER NOT NULL, id INTEGER NOT NULL,
  amount INTEGER NOT NULL, unreadable INTEGER NOT NULL, PRIMARY KEY(party, account, currency, due, id)) WITHOUT ROWID;
CREATE INDEX open_items_id ON open_items(id);

-- `lot` is 0 if it is unknown, and `received_in` for what we have made ourselves. Places below 4 are those of a stock.
-- `held` is what a move adds to these together; the three columns after it are the parts of that which are not on hand.
CREATE TABLE stock_moves(
  id INTEGER NOT NULL, position INTEGER NOT NULL, lot INTEGER NOT NULL, received_in INTEGER NOT NULL, product INTEGER,
  record BLOB, kind TEXT NOT NULL, day INTEGER NOT NULL, millionths INTEGER NOT NULL, signed INTEGER NOT NULL, unit TEXT,
  supplier_product INTEGER, place INTEGER NOT NULL, counterpart INTEGER NOT NULL,
  held INTEGER NOT NULL, in_transit INTEGER NOT NULL, awaiting_delivery INTEGER NOT NULL, blocked INTEGER NOT NULL,
  counted INTEGER, is_certain INTEGER NOT NULL, customer INTEGER, details TEXT, items TEXT,
  PRIMARY KEY(id, position)) WITHOUT ROWID;
CREATE INDEX stock_moves_lot ON stock_moves(lot, received_in, day, signed, millionths, place);
CREATE INDEX stock_moves_counted ON stock_moves(day, lot, received_in) WHERE counted IS NOT NULL;
CREATE INDEX stock_moves_items ON stock_moves(lot, received_in, product) WHERE place = 4 OR counterpart = 4;
CREATE INDEX stock_moves_no_lot ON stock_moves(product, supplier_product) WHERE lot = 0 AND items IS NULL;
CREATE INDEX stock_moves_customer ON stock_moves(customer) WHERE customer IS NOT NULL;
-- The running sums of the moves, so that neither spent lots nor earlier packings cost time.
CREATE TABLE stocks(
  lot INTEGER NOT NULL, received_in INTEGER NOT NULL, product INTEGER, supplier_product INTEGER, unit TEXT,
  held INTEGER NOT NULL, in_transit INTEGER NOT NULL, awaiting_delivery INTEGER NOT NULL, blocked INTEGER NOT NULL,
  PRIMARY KEY(lot, received_in)) WITHOUT ROWID;
CREATE INDEX stocks_held ON stocks(product) WHERE held > 0;
CREATE INDEX stocks_product ON stocks(product, unit);
CREATE INDEX stocks_supplier_product ON stocks(supplier_product) WHERE supplier_product IS NOT NULL;
CREATE TRIGGER stock_move_added AFTER INSERT ON stock_moves WHEN new.lot != 0 AND new.place < 4 BEGIN
  INSERT INTO stocks VALUES(new.lot, new.received_in, new.product, new.supplier_product, new.unit,
      new.held, new.in_transit, new.awaiting_delivery, new.blocked) ON CONFLICT(lot, received_in)
    DO UPDATE SET held = held + new.held, in_transit = in_transit + new.in_transit,
      awaiting_delivery = awaiting_delivery + new.awaiting_delivery, blocked = blocked + new.blocked,
      product = coalesce(new.product, product), supplier_product = coalesce(new.supplier_product, supplier_product),
      unit = coalesce(new.unit, unit);
END;
CREATE TRIGGER stock_move_removed AFTER DELETE ON stock_moves WHEN old.lot != 0 AND old.place < 4 BEGIN
  INSERT INTO stocks VALUES(old.lot, old.received_in, NULL, NULL, NULL,
      -old.held, -old.in_transit, -old.awaiting_delivery, -old.blocked) ON CONFLICT(lot, received_in)
    DO UPDATE SET held = held - old.held, in_transit = in_transit - old.in_transit,
      awaiting_delivery = awaiting_delivery - old.awaiting_delivery, blocked = blocked - old.blocked,
      product = iif(old.product IS NULL, product, NULL), supplier_product = iif(old.product IS NULL, supplier_product, NULL);
  DELETE FROM stocks WHERE lot = old.lot AND received_in = old.received_in AND product IS NULL
    AND held = 0 AND in_transit = 0 AND awaiting_delivery = 0 AND blocked = 0;
END;
