# Stands in for the file of Cassandra's release that says how its programs start Java.
JAVA=$(command -v java)
CLASSPATH="$CASSANDRA_HOME/conf:$CASSANDRA_HOME/lib/*"
JAVA_AGENT=-javaagent:$(echo "$CASSANDRA_HOME"/lib/jamm-*.jar)
JVM_OPTS="@$CASSANDRA_HOME/conf/java.options"
cassandra_storagedir=$CASSANDRA_HOME/data
