name: Containers
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  dockerfile:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - run: docker build --target node --tag rrs-node .
      - run: docker build --target operator --tag rrs-operator .
      - run: docker run --rm --read-only rrs-node --version
      - run: docker run --rm --read-only rrs-operator version
  k3s:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" make test-k3s
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results-k3s
          path: target/test-results
