name: Publish
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  test:
    uses: ./.github/workflows/test.yml
  publish:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
      packages: write
    env:
      CHART: charts/redisreplicaset-operator
    steps:
      - uses: actions/checkout@v5
      - name: Check the tag
        run: |
          version=$(yq .version "$CHART/Chart.yaml")
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::expected the tag v$version, got $GITHUB_REF_NAME"
            exit 1
          fi
          printf '%s\n' "VERSION=$version" "REGISTRY=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}" >>"$GITHUB_ENV"
      - name: Log in
        env:
          TOKEN: ${{ github.token }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
      - name: Push the images
        run: |
          for image in node operator; do
            docker build --target "$image" --tag "$REGISTRY/redisreplicaset-$image:$VERSION" .
            docker push "$REGISTRY/redisreplicaset-$image:$VERSION"
          done
      - name: Push the chart, with these images as its defaults
        run: |
          yq -i ".image.repository = \"$REGISTRY/redisreplicaset-operator\"" "$CHART/values.yaml"
          yq -i ".dataNode.image = \"$REGISTRY/redisreplicaset-node:$VERSION\"" "$CHART/values.yaml"
          helm package "$CHART"
          helm push "redisreplicaset-operator-$VERSION.tgz" "oci://$REGISTRY/charts"
