name: Long tests
on:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  tier:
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
          - sizes-service
          - soak
          - sizes-256Mi
          - sizes-512Mi
          - sizes-2Gi
          - backlogs
          - guest-long
    uses: ./.github/workflows/tiers.yml
    with:
      name: ${{ matrix.tier }}
      target: test-long
      tiers: ${{ matrix.tier }}
