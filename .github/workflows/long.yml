name: Long tests
on:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  tier:
    runs-on: ubuntu-24.04
    # The tests unpack Debian's packages, and create mount and network namespaces as root.
    container:
      image: buildpack-deps:bookworm
      # containerd cannot keep its snapshots on the container's own overlay filesystem.
      options: --privileged --init --volume /var/cache/rrs-cluster
      env:
        RRS_CLUSTER_HOME: /var/cache/rrs-cluster
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        tier:
          - quick
          - remaining
          - matrices
          - node-faults
          - nftables
          - compat
          - clients
          - clients-shards
          - torture
          - torture-shards
          - tree-kills
          - latency
          - power-cuts
          - recovery-matrix
          - sizes-256Mi
          - sizes-512Mi
          - sizes-2Gi
          - backlogs
          - guest-long
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # The upgrade tests build earlier releases.
      - run: chown -R root .
      - uses: ./.github/actions/setup
      - run: make test-long TIER=${{ matrix.tier }} ARGS=--strict
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results-${{ matrix.tier }}
          path: target/test-results
