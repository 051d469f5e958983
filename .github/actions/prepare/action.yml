name: Prepare a Linux runner
description: Installs a JDK and micromamba, with which ./synod test installs the programs that Debian lacks.

inputs:
  java:
    description: The version of the JDK
    default: '25'

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: ${{ inputs.java }}
        cache: maven
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
