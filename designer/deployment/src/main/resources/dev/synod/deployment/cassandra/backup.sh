#!/bin/sh
# Writes the tables of this node to its output, as an archive.
set -e
name=backup-$$
/opt/cassandra/bin/nodetool snapshot -t "$name" @keyspaces@ >&2
cd /var/lib/cassandra/data
tar -cz --transform "s,^,backup/,;s,-[^/]*/snapshots/$name,," @snapshots@
/opt/cassandra/bin/nodetool clearsnapshot -t "$name" >&2
