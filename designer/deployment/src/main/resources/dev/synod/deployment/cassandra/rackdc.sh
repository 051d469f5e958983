#!/bin/sh
# Says where this machine is: sh rackdc.sh > /opt/cassandra/conf/cassandra-rackdc.properties
case "$(hostname)" in
@places@
  *) echo "$(hostname) is no machine of @cluster@" >&2; exit 1 ;;
esac
echo "dc=$region"
echo "rack=$zone"
