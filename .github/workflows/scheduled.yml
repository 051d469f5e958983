name: Long tests

on:
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        tier: [soak, rehearse]
    container:
      image: debian:bookworm
      options: --privileged
    steps:
      # A rehearsal of Cassandra downloads it with the Maven on the PATH.
      - run: apt-get update && apt-get install --yes --no-install-recommends bzip2 ca-certificates git maven procps
      - uses: actions/checkout@v6
      - uses: ./.github/actions/prepare
      - run: ./synod test --${{ matrix.tier }}
      - uses: actions/upload-artifact@v6
        if: ${{ !cancelled() }}
        with:
          name: reports-${{ matrix.tier }}
          path: '**/target/**/*-reports/'

  new-seeds:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/prepare
      - run: ./synod prove all --new-seeds --time-limit 5m
      - uses: actions/upload-artifact@v6
        if: ${{ failure() }}
        with:
          name: reports-new-seeds
          path: out/prove
