-- For compare.sh. Writers of one table wait until the other server has their changes and both have
-- begun to read: usually half a second, and five at most. The reading itself stops nobody.
SELECT name FROM (:tables) t WHERE key = :'only' \gset
SET lock_timeout = '500ms';
SET idle_in_transaction_session_timeout = '4s';
BEGIN ISOLATION LEVEL REPEATABLE READ;
SAVEPOINT unlocked;
LOCK TABLE ONLY :name IN SHARE MODE;
SELECT 1 AS snapshot \gset
\! sh begin-hash.sh
ROLLBACK TO unlocked;
\if :SHELL_ERROR
  \warn the other server did not catch up within three seconds
\else
  \i hash.sql
\endif
