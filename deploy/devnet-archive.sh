#!/usr/bin/env bash
# Packs the last build into a devnet that starts on a JDK alone: deploy/devnet-archive.sh <folder>.
# Its anvil and its Postgres are those of this machine's platform, which the archive's name says.
set -euo pipefail
out=$(cd "${1:?name the folder for the archive}" && pwd)
cd "$(dirname "$0")/.."
anvil=$(echo contracts/node_modules/@foundry-rs/anvil-*)
name=superblock-devnet-$(sed -n 's/^version: //p' helm/superblock/Chart.yaml)
staging=$(mktemp -d)
trap 'rm -rf "$staging"' EXIT

mkdir "$staging/$name"
cp -R tools/devnet/target/{devnet.jar,lib} "$anvil/bin/anvil" "$staging/$name"
tar -c --exclude node_modules superblock .mvn/java.sh LICENSE examples | tar -x -C "$staging/$name"
cat >"$staging/$name/README.txt" <<'END'
This is a whole Superblock network for your own machine. It needs JDK 25.

    ./superblock devnet --submit pingpong

Open the address that it prints. Ctrl-C stops it, and ./superblock --help lists all commands.

anvil is a part of Foundry (https://github.com/foundry-rs/foundry), under the Apache License 2.0.
The release's LIBRARIES.txt names the licences of the files in lib.
END
tar -czf "$out/$name-${anvil##*/anvil-}.tar.gz" -C "$staging" "$name"
