-- Both servers go on drawing ids. This gives the new one a range of its own.
SELECT format('SELECT FROM setval(%L, greatest(%s, %s))', sequence, start,
  CASE WHEN attname IS NULL THEN '0' ELSE format('(SELECT max(%I)::bigint FROM %s)', attname, owner) END)
FROM (:ranges) r \gexec
