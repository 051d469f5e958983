# Opens the shell of MongoDB as its administrator, or runs files: sh shell.sh FILE ...
. ./passwords
export service
exec mongosh --quiet \
  "@address@" "$@"
