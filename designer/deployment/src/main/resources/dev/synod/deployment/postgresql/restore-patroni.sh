
# Then Patroni finds no trace of the former data in etcd.
. ./etcdctl.sh
etcdctl del --prefix /service/@cluster@/
systemctl start @service@
until psql service=primary -c 'SELECT 1' > /dev/null 2>&1; do sleep 1; done
rm -rf $log backup
