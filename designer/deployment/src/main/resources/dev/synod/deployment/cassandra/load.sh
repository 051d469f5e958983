#!/bin/sh
# Loads the tables in the folder backup as sstableloader does. That takes the password as an
# argument, which everybody on the machine could read; here it stands in a file.
cd "$(dirname "$0")"
CASSANDRA_HOME=/opt/cassandra
. $CASSANDRA_HOME/bin/cassandra.in.sh
. ./passwords
set -e
umask 077
echo "org.apache.cassandra.tools.BulkLoader -u admin -pw $ADMIN_PASSWORD" > arguments
for table in backup/*/*; do
  "$JAVA" $JAVA_AGENT -cp "$CLASSPATH" $JVM_OPTS -Xmx256M \
    -Dcassandra.storagedir="$cassandra_storagedir" \
    -Dlogback.configurationFile=logback-tools.xml @arguments \
    -f $CASSANDRA_HOME/conf/cassandra.yaml --no-progress -d "$(hostname)" "$table"
done
rm -r backup arguments
