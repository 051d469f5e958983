-- For each sequence, where the values of the new server begin: far above those of the old one, and
-- within what JavaScript counts exactly.
SELECT seqrelid::regclass AS sequence, seqincrement > 0 AS ascending,
  attrelid::regclass AS owner, attname,
  least(seqmax / 2, 1e15::bigint, CASE atttypid
    WHEN 'smallint'::regtype THEN 16384 WHEN 'integer'::regtype THEN 1073741824 END) AS start
FROM pg_sequence
LEFT JOIN pg_depend ON classid = 'pg_class'::regclass AND objid = seqrelid AND deptype IN ('a', 'i')
LEFT JOIN pg_attribute ON attrelid = refobjid AND attnum = refobjsubid
