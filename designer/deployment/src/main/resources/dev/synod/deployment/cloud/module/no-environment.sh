# What the scripts in this directory do without an environment. They then call the provider's CLI,
# and use resources that the module does not manage. Before Synod generated modules, all resources
# were created in this way. For a new system, use an environment.

directory=$(dirname "$0")
case ${0##*/} in
  create.sh) action=run_create ;;
  tables.sh) action=run_tables ;;
  back-up.sh) action=run_back_up ;;
  restore.sh) action=run_restore ;;
  *) action=needs_environment ;;
esac

# Succeeds if create.sh was called with an environment in this directory.
module_was_used() {
  set -- "$directory"/*.settings
  [ -f "$1" ] || [ -f "$directory/provider.tf" ]
}

# Once an environment exists, a missing one is more likely an empty variable than a choice.
require_consent() {
  [ "${WITHOUT_ENVIRONMENT:-}" = true ] ||
    fail "this deployment already has an environment. Pass it as the first argument. To create or use a separate database outside the module, set WITHOUT_ENVIRONMENT=true."
}

# contains PATTERN WORD...
contains() {
  pattern=$1
  shift
  for word; do
    case $word in $pattern) return 0 ;; esac
  done
  return 1
}

{{#azure}}
# Without an environment, the arguments begin with the name of the resource and its group.
omits_environment() {
  case ${1:-} in '' | -*) return 1 ;; esac
  case ${2:-} in -* | *:*) return 1 ;; esac
  case $action:$#:${2:-} in
    run_tables:1:) names_server "$1" ;;
    run_tables:* | *: | run_restore:2:[0-9][0-9][0-9][0-9]-[0-9]*) return 1 ;;
  esac
}
{{/azure}}
{{^azure}}
# A misspelled environment must not select other resources, so only options and times count.
omits_environment() {
  case $action:$#:${1:-} in
    *:0: | run_create:*:--* | run_restore:1: | run_restore:1:[0-9]*) ! module_was_used || require_consent ;;
    *) return 1 ;;
  esac
}

# require_first PATTERN NAME...: a forgotten environment must not create a second database.
require_first() {
  ! contains "$@" || require_consent
}

# require_new COMMAND...: the command lists the names of the existing resources.
require_new() {
  existing=$("$@") || fail "cannot check whether $name exists, so nothing was created."
  ! contains "$name" $existing || fail "$name already exists, and was not changed."
  require_first '{{prefix}}-*' $existing
}
{{/azure}}

