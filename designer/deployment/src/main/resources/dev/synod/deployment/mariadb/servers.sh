# What the other scripts know of the servers.
. ./passwords
me=$(hostname)
# Commits wait for these.
voters="@voters@"
# These take changes from the primary, too, but nobody waits for them.
readers="@readers@"

fail() {
  echo "$1" >&2
  exit 1
}

# Runs statements on a server; on this one as root.
sql() {
  if [ "$1" = "$me" ]; then
    echo "$2" | @service@ --skip-column-names
  else
    echo "$2" | MYSQL_PWD=$REPLICATION_PASSWORD @service@ --no-defaults --host="$1" \
      --user=replicator @tls@ --connect-timeout=3 --skip-column-names
  fi
}

# The server that takes writes, if there is one.
primary() {
  for each in $me $voters; do
    if [ "$(sql "$each" "SELECT @@read_only" 2> /dev/null)" = 0 ]; then
      echo "$each"
      break
    fi
  done
}

# Whether a replica expects changes from this server.
is_followed() {
  for each in $voters; do
    case $(link "$each" 2> /dev/null) in
      "$me hears" | "$me waits") return 0 ;;
    esac
  done
  return 1
}

# Waits until a replica has applied all up to a position, and makes it an independent server.
release() {
  [ "$(sql "$1" "SELECT @applied@('$2', 100)")" = 0 ] ||
    fail "$1 has not applied yet what it has received. Try again."
  sql "$1" "STOP @replica@; RESET @replica@ ALL"
}

# Lets a server take writes, unless it is alone, only after a replica has acknowledged one. The log
# is in order, so that replica has all that the server shows, also what it found in its log when it
# started.
lead() {
  waits=ON
  [ ! -e alone ] || waits=OFF
  sql "$1" "SET GLOBAL @waits@ = $waits;
    REPLACE INTO primary_server.heartbeat VALUES (1, '$1', NOW(6));
    SET GLOBAL read_only = OFF"
}

