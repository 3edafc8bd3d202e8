name: Bare machines
on:
  push:
    branches: [main]
  pull_request:
    paths: [Makefile, config/jdk25, config/launcher/**, config/test/**, config/toolchain/**, .github/workflows/bare.yml]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  ubuntu:
    runs-on: ubuntu-24.04
    container:
      image: ubuntu:24.04
      options: --init
    timeout-minutes: 45
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends make curl ca-certificates
      - uses: actions/checkout@v5
      - run: config/test/first-run
      - run: apt-get install -y --no-install-recommends libsqlite3-0 # mypy needs it in this Python
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - run: make test
  macos:
    runs-on: macos-15
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - name: Hide the runner's JDKs
        run: sudo mv /Library/Java/JavaVirtualMachines "$RUNNER_TEMP"
      - run: env -i HOME="$HOME" PATH=/usr/bin:/bin:/usr/sbin:/sbin config/test/first-run
      - name: make test, with Homebrew and the system's bash 3.2
        run: env -i HOME="$HOME" PATH=/bin:/opt/homebrew/bin:/usr/bin:/usr/sbin:/sbin make test
