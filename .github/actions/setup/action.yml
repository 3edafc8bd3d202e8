name: Set up
description: Installs the JDK, Node.js, Go and micromamba. The project's scripts install the other tools.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version-file: .java-version
        cache: maven
    - uses: actions/setup-node@v5
      with:
        node-version-file: config/clients/node/package.json
    - uses: actions/setup-go@v6
      with:
        go-version-file: config/cluster/go.mod
        cache-dependency-path: config/**/go.sum
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
