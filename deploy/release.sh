#!/usr/bin/env bash
# Builds the last commit into target/release: jars, devnet, chart, npm package, list of libraries and checksums.
# It builds in a new folder, so it finds no old jar. Arguments go to Maven.
set -euo pipefail
cd "$(dirname "$0")/.."
out=$PWD/target/release
sources=$(mktemp -d)
trap 'rm -rf "$sources"' EXIT
git archive HEAD | tar -x -C "$sources"
cd "$sources"
version=$(sed -n 's/^version: //p' helm/superblock/Chart.yaml)
needs_line() {
  grep -Fqx -- "$2" "$1" || { echo "The chart's version is $version. Commit the line '$2' in $1 first." >&2 && exit 1; }
}
needs_line helm/superblock/Chart.yaml "appVersion: $version"
needs_line pom.xml "  <version>$version</version>"
needs_line sdk/typescript/package.json "  \"version\": \"$version\","
needs_line CHANGELOG.md "## $version"

./mvnw package --threads=1 -DskipTests -Dsbom.phase=generate-resources --projects :devnet --also-make "$@" \
  org.cyclonedx:cyclonedx-maven-plugin:makeAggregateBom -DoutputFormat=json -DexcludeArtifactId=compiler

rm -rf "$out" && mkdir -p "$out"
cp ./*/target/*-"$version"-exec.jar tools/cli/target/superblock.jar target/bom.json LICENSE CHANGELOG.md "$out"
deploy/devnet-archive.sh "$out"
tar -czf "$out/superblock-$version.tgz" -C helm superblock
(cd sdk/typescript && npm ci && npm run build && npm pack --pack-destination "$out")
cd "$out"
node -e 'for (const { group, name, version, licenses } of require("./bom.json").components) {
  const names = (licenses ?? []).map(each => each.expression ?? each.license.id ?? each.license.name);
  console.log(`${group}:${name}:${version}\t${names.join(", ") || "no licence declared"}`);
}' | sort >LIBRARIES.txt
sha256sum -- * >SHA256SUMS
echo "Release $version is in $out"
