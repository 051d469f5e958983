#!/bin/sh
# Writes an archive with the data of each partition, under its line number in the file partitions.
set -eu
cd "$(dirname "$0")"
rm -rf backup
mkdir backup

# Saves the data of a partition. That fails if another server begins to lead it meanwhile.
save() {
  for machine in $machines; do
    if sh cli.sh -h "$machine" ROLE | grep -qx master; then
      sh cli.sh -h "$machine" --rdb "backup/$number.rdb" >&2
      return
    fi
  done
  return 1
}

number=0
while read -r machines; do
  number=$((number + 1))
  tries=1
  until save; do
    test "$tries" -lt 30
    tries=$((tries + 1))
    sleep 1
  done
done < partitions
tar -cf - backup
