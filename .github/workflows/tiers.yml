name: Tiers that need root
on:
  workflow_call:
    inputs:
      name:
        description: Names the job and its artifacts.
        type: string
        required: true
      target:
        description: test-all or test-long.
        type: string
        required: true
      tiers:
        description: Separated by spaces.
        type: string
        required: true
      module:
        description: Runs only the JUnit tests of this module.
        type: string
permissions:
  contents: read
jobs:
  run:
    name: ${{ inputs.name }}
    runs-on: ubuntu-24.04
    # The tests unpack Debian's packages, and create mount and network namespaces as root.
    container:
      image: buildpack-deps:bookworm
      # containerd cannot keep its snapshots on the container's own overlay filesystem.
      options: --privileged --init --volume /var/cache/rrs-cluster
      env:
        RRS_CLUSTER_HOME: /var/cache/rrs-cluster
    timeout-minutes: ${{ inputs.target == 'test-long' && 240 || 90 }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # The upgrade tests build earlier releases.
      - run: chown -R root .
      - uses: ./.github/actions/setup
      - run: make ${{ inputs.target }} TIER='${{ inputs.tiers }}' MODULE='${{ inputs.module }}' ARGS=--strict
      - name: Keep the images that passed the cluster tests, for publishing
        if: inputs.tiers == 'cluster' && github.ref_type == 'tag'
        uses: actions/upload-artifact@v4
        with:
          name: tested-images
          path: |
            target/redisreplicaset-node.tar
            target/redisreplicaset-operator.tar
          if-no-files-found: error
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-results-${{ inputs.name }}
          path: target/test-results
