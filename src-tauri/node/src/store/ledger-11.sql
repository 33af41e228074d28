-- Format 11: changes of subjects that are appended now and merged into `subjects` and `touches` later (see changes.rs).

-- A row for each record that wrote a subject; place: the record's position in that subject's history. The last row of a
-- subject in a block has the other values of `subjects`, and its state if that has changed.
CREATE TABLE changes(
  number INTEGER PRIMARY KEY, subject INTEGER NOT NULL, place INTEGER NOT NULL, record INTEGER NOT NULL,
  has_state INTEGER NOT NULL, turn INTEGER, changed INTEGER, frontier BLOB, state BLOB);
CREATE INDEX changes_subject ON changes(subject, place, record, has_state);

-- The two tables as they will be after the merge.
CREATE VIEW current_subjects AS SELECT
    subjects.number AS number, key, name, coalesce(last.place + 1, count) AS count, coalesce(last.turn, subjects.turn) AS turn,
    coalesce(last.changed, subjects.changed) AS changed, coalesce(last.frontier, subjects.frontier) AS frontier,
    coalesce(
      (SELECT state FROM changes WHERE subject = subjects.number AND has_state ORDER BY place DESC LIMIT 1),
      subjects.state) AS state
  FROM subjects LEFT JOIN changes AS last
    ON last.number = (SELECT number FROM changes WHERE subject = subjects.number ORDER BY place DESC LIMIT 1);
CREATE VIEW current_touches AS SELECT subject, place, record FROM touches UNION ALL SELECT subject, place, record FROM changes;
