# Prepares a shell for the commands of this move: . ./shell.sh
# Then psql service=primary reaches the database, as the user that PGUSER names.
export PGDATABASE=@database-word@ TABLE=@table-word@
echo "[primary] @old-address@ connect_timeout=10" | tr ' ' '\n' > pg_service.conf
export PGSERVICEFILE="$PWD/pg_service.conf" PSQLRC="$PWD/psqlrc"
