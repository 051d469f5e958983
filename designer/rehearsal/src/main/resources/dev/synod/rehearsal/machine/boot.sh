# Becomes a machine: mounts its disk, waits for the network, and starts systemd. Runs in new namespaces.
#
#   sh boot.sh NAME FOLDER LAYERS MEMORY_KB
set -e
name=$1 folder=$2 layers=$3 memory=$4
root=$folder/root

mount --make-rprivate /
mkdir -p "$folder/disk" "$folder/work" "$root"
mount -t overlay machine -o "lowerdir=$layers,upperdir=$folder/disk,workdir=$folder/work" "$root"
mount -t proc proc "$root/proc"
mount -t sysfs -o ro sysfs "$root/sys"
mount -t cgroup2 cgroup2 "$root/sys/fs/cgroup"
mount -t tmpfs -o mode=755 tmpfs "$root/run"
mount -t tmpfs tmpfs "$root/tmp"
mount -t tmpfs -o mode=755 tmpfs "$root/dev"
for device in null zero full random urandom tty; do
  touch "$root/dev/$device"
  mount --bind "/dev/$device" "$root/dev/$device"
done
mkdir "$root/dev/pts" "$root/dev/shm"
mount -t devpts -o newinstance,ptmxmode=0666 devpts "$root/dev/pts"
mount -t tmpfs tmpfs "$root/dev/shm"
ln -s pts/ptmx "$root/dev/ptmx"
ln -s /proc/self/fd "$root/dev/fd"

# Engines size their caches by the memory that they see.
awk -v memory="$memory" '
  $1 == "MemTotal:" { $2 = memory }
  /^(MemFree|MemAvailable):/ && $2 > memory { $2 = memory }
  { print $1, $2, "kB" }' /proc/meminfo >"$folder/meminfo"
mount --bind "$folder/meminfo" "$root/proc/meminfo"

hostname "$name"
echo "$name" >"$root/etc/hostname"
cp "$folder/../hosts" "$root/etc/hosts"
rm -f "$root/etc/resolv.conf"

echo ready
read -r _

cd "$root"
mkdir -p .computer
pivot_root . .computer
umount -l /.computer
echo ready
# What its root may not do, since it would do it to the computer.
exec env -i container=synod PATH=/usr/sbin:/usr/bin:/sbin:/bin \
  setpriv --bounding-set=-sys_time,-sys_module,-sys_rawio,-sys_boot,-syslog \
  /usr/lib/systemd/systemd --system --unit=multi-user.target --show-status=no
