#!/bin/sh
# Writes the keys of this machine's replica, and the public ones of the others, into a folder.
#
#   sh keys.sh FOLDER
set -e
store=$1/keysSSL_TLS/replicas.pkcs12
mkdir -p "$1/keysSSL_TLS" "$1/keysECDSA"
# The password is in the code of the library. The file itself has to be secret.
openssl pkcs12 -export -name replica -inkey server.key -in server.crt -out "$store" \
  -passout pass:MySeCreT_2hMOygBwY
id=0
for machine in @machines@; do
  openssl x509 -in "certificates/$machine.crt" -noout -pubkey |
    grep -v -e ----- > "$1/keysECDSA/publickey$id"
  if [ "$machine" = "$(hostname)" ]; then
    grep -v -e ----- server.key > "$1/keysECDSA/privatekey$id"
    echo "ID=$id" > replica
  else
    keytool -importcert -noprompt -alias "$machine" -file "certificates/$machine.crt" \
      -keystore "$store" -storepass MySeCreT_2hMOygBwY
  fi
  id=$((id + 1))
done
openssl x509 -in certificates/service.crt -noout -pubkey |
  grep -v -e ----- > "$1/keysECDSA/publickey@client@"
