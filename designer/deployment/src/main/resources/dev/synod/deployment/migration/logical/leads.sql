-- Fails on a server that follows the other one: two writers would end with different data.
\i follows.sql
\if :follows
  DO $$ BEGIN RAISE 'found that this server follows the other one, expected that it leads'; END $$;
\endif
