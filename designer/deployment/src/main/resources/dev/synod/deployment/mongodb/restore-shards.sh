# Puts the data of a backup from the standard input in the place of all documents.
set -e
@tools@
sh shell.sh --eval 'db.getCollectionNames().forEach(name => db[name].deleteMany({}))'
mongorestore --config=tools.yml --nsInclude='@database@.*' --gzip --archive
