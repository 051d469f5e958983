#!/bin/sh
# Makes this machine a standby, with a copy of the primary's data in the place of its own.
set -eu
systemctl stop @service@
if ! psql service=primary -Atc "SELECT 'copying the data of ' || current_setting('cluster_name')"
then
  systemctl start @service@
  exit 1
fi
cd /var/lib/postgresql/@version@
# The copy's log does not go on from that of before.
rm -rf main ../archive/*
runuser -u postgres -- pg_basebackup -d service=primary -D main --checkpoint=fast
runuser -u postgres -- touch main/standby.signal
systemctl start @service@
