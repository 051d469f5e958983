# Stands in for the Azure CLI, from which the provider takes its account and token.
id=00000000-0000-0000-0000-000000000000
account='{"id":"'$id'","tenantId":"'$id'","isDefault":true,"user":{"name":"dummy","type":"user"}}'
claims=$(printf '{"oid":"%s","tid":"%s","appid":"%s"}' $id $id $id | base64 | tr -d '=\n')
case "$*" in
  version*) echo '{"azure-cli":"2.70.0"}' ;;
  *get-access-token*) echo '{"accessToken":"e30.'"$claims"'.dummy","tokenType":"Bearer","expiresOn":"2200-01-01 00:00:00.000000"}' ;;
  *list*) echo "[$account]" ;;
  *) echo "$account" ;;
esac
