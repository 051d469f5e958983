# Installs packages in a new layer over a Debian system. Runs in namespaces of its own.
# Packages that Debian lacks come from the folder of downloads.
#
#   sh install.sh BASE FOLDER PACKAGE...
set -e
base=$1 folder=$2
shift 2

mount --make-rprivate /
root=$folder/root
mkdir -p "$folder/disk" "$folder/work" "$root"
mount -t overlay layer -o "lowerdir=$base,upperdir=$folder/disk,workdir=$folder/work" "$root"
mount -t proc proc "$root/proc"
mount --rbind /dev "$root/dev"
cp -L /etc/resolv.conf "$root/etc/resolv.conf"
export DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8
packages=$root/mnt
sources=$root/etc/apt/sources.list.d/downloads.list
mount -t tmpfs packages "$packages"
for file in "${base%/*}"/downloads/*.deb; do
  [ -e "$file" ] || continue
  cp "$file" "$packages/"
  {
    dpkg-deb --field "$file"
    echo "Filename: ${file##*/}"
    echo "Size: $(wc -c <"$file")"
    echo "SHA256: $(sha256sum <"$file" | cut -d ' ' -f 1)"
    echo
  } >>"$packages/Packages"
  echo "deb [trusted=yes] copy:/mnt ./" >"$sources"
done
chroot "$root" apt-get --quiet --quiet update
chroot "$root" apt-get --quiet --quiet --yes --download-only install "$@"
# Some packages choose a port that nobody uses: not by what runs on this computer.
unshare --net chroot "$root" apt-get --quiet --quiet --yes --no-download install "$@"
chroot "$root" apt-get clean
rm -f "$sources"
# Each server of MySQL draws a number when it first starts, and follows none that has the same.
rm -f "$root/var/lib/mysql/auto.cnf"
