\i leads.sql
ALTER DATABASE :"database" RESET default_transaction_read_only;
\i end-sessions.sql
