name: Test
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
      - run: make test ARGS=--strict
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results
          path: target/test-results
  remaining:
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: datanode
            tiers: integration
            module: datanode
          - name: operator
            tiers: integration
            module: operator
          - name: suites
            tiers: redis-suite fuzz sizes frameworks guest model
          - name: cluster
            tiers: cluster
    uses: ./.github/workflows/tiers.yml
    with:
      name: ${{ matrix.name }}
      target: test-all
      tiers: ${{ matrix.tiers }}
      module: ${{ matrix.module || '' }}
