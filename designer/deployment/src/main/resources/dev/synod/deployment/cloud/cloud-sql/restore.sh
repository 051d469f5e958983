#!/bin/sh
# Makes an instance with the data of an earlier time, beside the other: @cluster@-restored.
#
#   sh restore.sh [TIME]     such as 2027-01-31T12:00:00Z; without it, as they are now
set -e
gcloud sql instances clone @cluster@ @cluster@-restored ${1:+--point-in-time="$1"}
