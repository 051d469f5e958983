#!/bin/sh
# Creates the tables whose names have no environment. Existing tables are not changed.
#
#   sh tables.sh
set -e
. "$(dirname "$0")/module.sh"
fail "to create the tables of an environment, run: sh create.sh $environment"
