# The scripts in this directory source this file. It takes the environment from their arguments.

fail() {
  echo "${0##*/}: $1" >&2
  exit 2
}

# need PROGRAM...
need() {
  for program; do
    command -v "$program" >/dev/null || fail "$program is not on the PATH. Install it and retry."
  done
}

find_tofu() {
  tofu=$(command -v tofu || command -v terraform) ||
    fail "neither tofu nor terraform is on the PATH. Install OpenTofu or Terraform 1.6 or newer."
}

# Sets a variable for each name in the module's output script_settings. SETTINGS may name a file
# with that output, for use without the state or with a module that your own configuration calls.
read_settings() {
  if [ -z "${SETTINGS:-}" ]; then
    find_tofu
    settings=$(TF_WORKSPACE=$environment "$tofu" output -raw script_settings) || settings=
  fi
  [ "$(printf '%s\n' "$settings" | head -n 1)" = "deployment='{{prefix}}-$environment'" ] ||
    fail "${SETTINGS:-the state} does not describe {{prefix}}-$environment. Run create.sh first, or set SETTINGS to a file with the output script_settings."
  eval "$settings"
}

{{#no-environment}}
if [ -z "${SETTINGS:-}" ] && [ -f "$(dirname "$0")/no-environment.sh" ]; then
  . "$(dirname "$0")/no-environment.sh"
  if command -v "$action" >/dev/null && omits_environment "$@"; then
    echo "${0##*/}: no environment was given, so this applies to the resources outside the module." >&2
    "$action" "$@"
    exit
  fi
fi

{{/no-environment}}
environment=${1:-}
case $environment in
  '' | [!a-z]* | *[!a-z0-9]* | ?????????????*)
    fail "the first argument must be the environment, such as production: 1 to 12 lowercase letters and digits, starting with a letter." ;;
esac
shift
[ -z "${SETTINGS:-}" ] || settings=$(cat "$SETTINGS")
cd "$(dirname "$0")"
