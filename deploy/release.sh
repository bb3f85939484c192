#!/usr/bin/env bash
# Builds a release of the last commit into target/release: jars, chart, list of libraries and checksums.
# The version is the chart's. Arguments go to Maven.
set -euo pipefail
cd "$(dirname "$0")/.."
out=$PWD/target/release
sources=$(mktemp -d)
trap 'rm -rf "$sources"' EXIT
git archive HEAD | tar -x -C "$sources"
cd "$sources"
version=$(sed -n 's/^version: //p' helm/superblock/Chart.yaml)
grep -qx "## $version" CHANGELOG.md || { echo "Commit a section '## $version' in CHANGELOG.md first." >&2 && exit 1; }

sed -i "s|<version>[0-9.]*-SNAPSHOT<|<version>$version<|" pom.xml ./*/pom.xml {libs,tools,tests}/*/pom.xml
./mvnw package --threads=1 -DskipTests -Dsbom.phase=generate-resources --projects :devnet --also-make "$@" \
  org.cyclonedx:cyclonedx-maven-plugin:makeAggregateBom -DoutputFormat=json

rm -rf "$out" && mkdir -p "$out"
cp ./*/target/*-exec.jar tools/cli/target/superblock.jar target/bom.json LICENSE CHANGELOG.md "$out"
tar -czf "$out/superblock-devnet-$version.tar.gz" -C tools/devnet/target devnet.jar lib
tar -czf "$out/superblock-$version.tgz" --dereference -C helm superblock
cd "$out"
node -e 'for (const { group, name, version, licenses } of require("./bom.json").components) {
  const names = (licenses ?? []).map(each => each.expression ?? each.license.id ?? each.license.name);
  console.log(`${group}:${name}:${version}\t${names.join(", ") || "no licence declared"}`);
}' | sort >LIBRARIES.txt
sha256sum -- * >SHA256SUMS
echo "Release $version is in $out"
