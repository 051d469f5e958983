#!/bin/sh
# Puts a backup on servers that are set up. With a time in UTC, such as '2027-01-31 18:00:00', it
# restores what was there then.
set -eu
cd "$(dirname "$0")/.."
until=$(echo "${1:-}" | tr ' ' - | tr -d :)
for each in backup/@cluster@/*[0-9]; do
  if [ -n "$until" ] && [ "${each##*/}" \> "$until" ]; then
    break
  fi
  last=$each
done
if [ ! -d "${last:-}" ]; then
  echo "no backup is that old" >&2
  exit 1
fi
if [ "$until" \> "$(cat "$last/copied-until")" ]; then
  echo "$last ends at $(cat "$last/copied-until")" >&2
  exit 1
fi
until=${1:+"'$1'"}
