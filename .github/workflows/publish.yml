name: Publish
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
defaults:
  run:
    shell: bash
env:
  CHART: charts/redisreplicaset-operator
  REGISTRY: ${{ vars.REGISTRY }}
jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v5
      - name: Check the tag and the registry
        run: |
          version=$(yq .version "$CHART/Chart.yaml")
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::expected the tag v$version, got $GITHUB_REF_NAME"
            exit 1
          fi
          config/image/push --check
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - run: config/test/long-status
  test:
    needs: check
    uses: ./.github/workflows/test.yml
  publish:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v5
        with:
          name: tested-images
          path: target
      - run: echo "VERSION=${GITHUB_REF_NAME#v}" >>"$GITHUB_ENV"
      - name: Log in
        env:
          USERNAME: ${{ secrets.REGISTRY_USERNAME }}
          PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
        run: |
          skopeo login "${REGISTRY%%/*}" --username "$USERNAME" --password-stdin <<<"$PASSWORD"
          helm registry login "${REGISTRY%%/*}" --username "$USERNAME" --password-stdin <<<"$PASSWORD"
      - name: Push the images that passed the cluster tests
        run: |
          for image in redisreplicaset-node redisreplicaset-operator; do
            skopeo copy "docker-archive:target/$image.tar" "docker://${REGISTRY%/}/$image:$VERSION"
          done
      - name: Push the chart, with these images as its defaults
        run: |
          yq -i ".image.repository = \"${REGISTRY%/}/redisreplicaset-operator\"" "$CHART/values.yaml"
          yq -i ".dataNode.image = \"${REGISTRY%/}/redisreplicaset-node:$VERSION\"" "$CHART/values.yaml"
          helm package "$CHART"
          helm push "redisreplicaset-operator-$VERSION.tgz" "oci://${REGISTRY%/}/charts"
