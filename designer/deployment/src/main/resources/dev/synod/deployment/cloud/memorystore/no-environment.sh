name={{cluster}} region={{region}}

# sh create.sh --network=projects/PROJECT/global/networks/NAME [OPTION...]
run_create() {
  require_new gcloud redis clusters list --region=$region --format='value(name.basename())'
{{> module/omitted.sh}}
  gcloud redis clusters create $name --region=$region --node-type={{class}} \
    --shard-count={{shards}} --replica-count={{replicas}} \
    --transit-encryption-mode=server-authentication --auth-mode=iam-auth \
    --automated-backup-mode=enabled --automated-backup-start-time=03:00 --automated-backup-ttl=7d \
    --deletion-protection "$@"
  gcloud redis clusters describe $name --region=$region --format='value(discoveryEndpoints[0].address)'
}
