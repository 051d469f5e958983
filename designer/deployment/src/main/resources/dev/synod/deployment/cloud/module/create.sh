#!/bin/sh
# Creates or updates an environment with OpenTofu or Terraform. Each environment has its own
# workspace, and its variables are in ENVIRONMENT.tfvars. Options are passed to `apply`.
#
#   sh create.sh ENVIRONMENT [OPTION...]     for example: sh create.sh production
set -e
. "$(dirname "$0")/module.sh"
find_tofu
if [ -f "$environment.tfvars" ]; then
  set -- -var-file="$environment.tfvars" "$@"
{{#variables}}
else
  fail "$PWD/$environment.tfvars does not exist. Copy example.tfvars to that file, and enter your values."
{{/variables}}
fi
[ -f provider.tf ] || cat >provider.tf <<'END'
# create.sh wrote this file once, and Synod does not overwrite it. Add your state backend here.
provider "{{provider}}" {
{{#configuration}}
  {{.}}
{{/configuration}}
}
END
{{#no-environment}}
[ -f "$environment.settings" ] ||
  echo "create.sh: a new environment starts empty. It does not adopt resources that were created without an environment. From now on, set WITHOUT_ENVIRONMENT=true to run scripts on those, including scheduled backups." >&2
{{/no-environment}}
unset TF_WORKSPACE
"$tofu" init -input=false || fail "init failed. It needs access to the provider registry and the state backend."
"$tofu" workspace select -or-create "$environment"
export TF_WORKSPACE="$environment"
"$tofu" apply "$@" -var "environment=$environment" ||
  fail "apply did not complete. Correct the error above and rerun this script; existing resources are kept."
"$tofu" output -raw script_settings >"$environment.settings"
