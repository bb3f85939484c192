name: Release

# CONTRIBUTING.md lists the steps, and the variable and the secrets that this needs.
on:
  push:
    tags: ["v*"]

permissions: {}

defaults:
  run: { shell: bash }

jobs:
  files:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions: { contents: read }
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - name: The tag names the version
        run: |
          grep -Fx "version: ${GITHUB_REF_NAME#v}" helm/superblock/Chart.yaml
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25 }
      - run: .ci/install-maven
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - run: deploy/release.sh
      - uses: actions/upload-artifact@v4
        with: { name: release, path: target/release, if-no-files-found: error }

  images-and-chart:
    needs: files
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions: { contents: read }
    env:
      REGISTRY: ${{ vars.REGISTRY }}
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-java@v5
        with: { distribution: temurin, java-version: 25 }
      - run: .ci/install-maven
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      # Maven runs before the login, so that its plugins find no password.
      - run: ./mvnw package -DskipTests --projects :devnet --also-make
      - name: Log in
        env:
          LOGIN: ${{ secrets.REGISTRY_USER }}
          PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
        run: |
          docker login "${REGISTRY%%/*}" --username "$LOGIN" --password-stdin <<<"$PASSWORD"
          helm registry login "${REGISTRY%%/*}" --username "$LOGIN" --password-stdin <<<"$PASSWORD"
      - run: SKIP_MAVEN=1 deploy/images.sh "$REGISTRY"
      - uses: actions/download-artifact@v4
        with: { name: release, path: target/release }
      - run: helm push "target/release/superblock-${GITHUB_REF_NAME#v}.tgz" "oci://$REGISTRY/charts"

  # npm never takes a version twice, so the package waits until the images are out.
  npm:
    needs: images-and-chart
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/setup-node@v5
        with: { node-version: 26 }
      - uses: actions/download-artifact@v4
        with: { name: release }
      - env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: |
          registry=$(npm config get registry)
          npm config set "${registry#https:}:_authToken" "$NPM_TOKEN"
          npm publish --access public "./superblock-sdk-${GITHUB_REF_NAME#v}.tgz"

  announce:
    needs: npm
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions: { contents: write }
    steps:
      - uses: actions/download-artifact@v4
        with: { name: release, path: release }
      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          awk -v title="## ${GITHUB_REF_NAME#v}" '/^## / { inside = $0 == title; next } inside' release/CHANGELOG.md |
            gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file - release/*
