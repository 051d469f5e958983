SELECT CASE count(*) FILTER (WHERE tgname IS NULL)
  WHEN 0 THEN 'writes are refused' WHEN count(*) THEN 'writes are allowed'
  ELSE 'writes of some tables are refused' END
FROM (:tables) t LEFT JOIN pg_trigger ON tgrelid = id AND tgname = :'fence' || '_new'
WHERE NOT shared;
