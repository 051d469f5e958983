# Writes everything as it was at one moment to the standard output.
@tools@
exec mongodump --config=tools.yml --oplog --gzip --archive
