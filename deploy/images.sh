#!/usr/bin/env bash
# Builds the jars and all images, and pushes the images. The default tag is the one that the chart asks for.
# SKIP_MAVEN=1 takes the jars that you have just built without -Dquick.
set -euo pipefail
if [ $# -lt 1 ] || [ $# -gt 2 ] || [[ $1 = -* ]]; then
  echo "Usage: [SKIP_MAVEN=1] deploy/images.sh REGISTRY [TAG]" >&2
  exit 2
fi
cd "$(dirname "$0")/.."
registry=${1%/}
tag=${2:-$(sed -n 's/^appVersion: //p' helm/superblock/Chart.yaml)}

# A missing engine should show before Maven has run for minutes.
docker version >/dev/null
[ "${SKIP_MAVEN:-}" = 1 ] || ./mvnw package -DskipTests --projects :devnet --also-make

images=()
build() {
  local image=$registry/superblock-$1:$tag
  echo "Building $image"
  docker build --quiet --tag "$image" --file "deploy/images/$2.Dockerfile" "${@:3}" . >/dev/null
  images+=("$image")
}

for service in {slot,xt-queue,block-store,superblock,sequencer,relayer}-service p2p-gateway console; do
  build "$service" service --build-arg "SERVICE=$service"
done
build cli cli
build devnet devnet

# The pushes come last, so that a failed build leaves no half of a version in the registry.
for image in "${images[@]}"; do
  docker push --quiet "$image" >/dev/null
  echo "Pushed $image"
done
