# sh create.sh CACHE GROUP [OPTION...]
run_create() {
  name=$1 group=$2
  shift 2
  # Azure would overwrite the configuration of an existing cache.
  existing=$(az redisenterprise list --resource-group "$group" --query '[].name' --output tsv)
  if contains "$name" $existing; then
    echo "create.sh: $name already exists, and was not changed." >&2
  else
{{> module/omitted.sh}}
    az redisenterprise create --cluster-name "$name" --resource-group "$group" --location {{region}} \
      --sku {{class}} --persistence aof-enabled=true aof-frequency=1s "$@"
  fi
  az redisenterprise show --cluster-name "$name" --resource-group "$group" --query hostName --output tsv
}
