#!/bin/sh
# back-up.sh lets a server run this in the folder of its log. It sends the files after a segment, up
# to another one, and fails if the server lacks any, as it does if it was away for a while.
set -eu
after=$1
last=$2
timeout 60 sh -c "until [ -e $last ]; do sleep 1; done"
[ -e "$after" ]

# A name has the timeline and the number of the segment, of which 256 make 4 GB.
timeline() { echo $((0x$(echo "$1" | cut -c -8))); }
number() { echo $((0x$(echo "$1" | cut -c 9-16) * 256 + 0x$(echo "$1" | cut -c 17-))); }
next=$(($(number "$after") + 1))
first=$(timeline "$after")
newest=$(timeline "$last")
files=

# Adds the segments of a timeline before a number.
add() {
  while [ $next -lt $2 ]; do
    files="$files $(printf '%08X%08X%08X' $1 $((next / 256)) $((next % 256)))"
    next=$((next + 1))
  done
}

# Each promotion begins a timeline, and a file with the ends of all former ones.
if [ $first != $newest ]; then
  history=$(printf '%08X.history' $newest)
  [ -e "$history" ]
  cut -f 1 "$history" | grep -qx $first
  while read -r former end _; do
    end=$((0x${end%/*} * 256 + (0x${end#*/} >> 24)))
    if [ $former -ge $first ]; then
      # The data lack what was copied after the end.
      [ $next -le $end ]
      add $former $end
    fi
  done < "$history"
  for each in $(seq $((first + 1)) $newest); do
    files="$files $(printf '%08X.history' $each)"
  done
fi
add $newest $(($(number "$last") + 1))

for file in $files; do [ -e "$file" ]; done
tar -czf - $files
