#!/bin/sh
# Copies the files of each engine to its machines, into /srv, by ssh as root. The first call
# makes passwords and certificates, in the folder secrets. Call it again after a change, or
# with the names of machines to copy to these only.
set -eu
umask 077
cd "$(dirname "$0")"
wanted=" $* "
mkdir -p secrets
echo '*' > secrets/.gitignore

new_key() {
  openssl ecparam -name prime256v1 -genkey -noout | openssl pkcs8 -topk8 -nocrypt -out "$1"
}

# A certificate for a machine, or for clients, under its name.
certificate() {
  [ ! -f "secrets/$1.crt" ] || return 0
  new_key "secrets/$1.key"
  {
    echo "subjectAltName=DNS:$1,DNS:localhost"
    echo "extendedKeyUsage=serverAuth,clientAuth"
  } > secrets/extensions
  openssl req -new -key "secrets/$1.key" -subj "/CN=$1" |
    openssl x509 -req -days 3650 -CA secrets/ca.crt -CAkey secrets/ca.key -CAcreateserial \
      -extfile secrets/extensions -out "secrets/$1.crt" 2> secrets/log || {
      cat secrets/log >&2
      exit 1
    }
}

# Draws the passwords of an engine that it does not have yet. MySQL replicates with no longer ones.
passwords() {
  file=secrets/$1.passwords
  shift
  touch "$file"
  for name; do
    grep -q "^$name=" "$file" || echo "$name=$(openssl rand -hex 16)" >> "$file"
  done
}

# Makes certificates for users of an engine, which its machines get too.
users() {
  folder=$1
  shift
  echo "$*" > "secrets/$folder.users"
  for user; do
    certificate "$user"
  done
}

# Copies a folder to machines, each with its own key.
copy() {
  folder=$1
  shift
  for machine; do
    case $wanted in "  " | *" $machine "*) ;; *) continue ;; esac
    certificate "$machine"
    rm -rf secrets/next
    mkdir secrets/next
    cp -R "$folder" secrets/next/
    cp secrets/ca.crt "secrets/next/$folder/ca.crt"
    cp "secrets/$machine.crt" "secrets/next/$folder/server.crt"
    cp "secrets/$machine.key" "secrets/next/$folder/server.key"
    cp "secrets/$folder.passwords" "secrets/next/$folder/passwords"
    if [ -f "secrets/$folder.users" ]; then
      for user in $(cat "secrets/$folder.users"); do
        cp "secrets/$user.crt" "secrets/$user.key" "secrets/next/$folder/"
      done
    fi
    tar -C secrets/next -cf - "$folder" |
      ssh "root@$machine" 'mkdir -p /srv && tar -C /srv --no-same-owner -xf -'
    rm -rf secrets/next
    echo "copied $folder to $machine"
  done
}

if [ ! -f secrets/ca.crt ]; then
  new_key secrets/ca.key
  # Strict clients, such as those of Python, trust no authority that does not name its key's use.
  openssl req -x509 -new -key secrets/ca.key -days 3650 -subj "/CN=certificate authority" \
    -addext keyUsage=critical,keyCertSign,cRLSign -out secrets/ca.crt
fi
certificate service
