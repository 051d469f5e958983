# Puts a backup from the standard input in the place of all data and users.
@tools@
exec mongorestore --config=tools.yml --oplogReplay --drop --gzip --archive
