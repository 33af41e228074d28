-- Version 6: a light node also follows all sellers' marketplace offers, at lower priority than its own subjects.

-- offered: 1 if the subject is followed only because it is an offer or an offer links to it.
ALTER TABLE followed ADD COLUMN offered INTEGER NOT NULL DEFAULT 0;
DROP INDEX followed_at;
CREATE INDEX followed_at ON followed(offered, at, seen);
-- The height up to which all changed offers have been listed; initially 0.
INSERT INTO meta SELECT 'offered', zeroblob(8) FROM meta WHERE key = 'trusted';

-- Listings and the subjects they link to, newest change first; within a block, listings come before products.
CREATE INDEX subjects_offers ON subjects(changed DESC, name) WHERE name >= 'certificate:' AND name < 'certificate;'
  OR name >= 'listing:' AND name < 'listing;' OR name >= 'product:' AND name < 'product;';
