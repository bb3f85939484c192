#!/usr/bin/env bash
# Runs the Maven on your PATH with a JDK 25, whatever your default Java is.
set -euo pipefail
cd "$(dirname "$0")"
source .mvn/java.sh

has() { command -v "$1" >/dev/null; }

has mvn || fail "found no 'mvn' on the PATH. Install Apache Maven 3.10 or newer."
has npm || fail "found no 'npm' on the PATH. Install Node.js 26 or newer."
find_java
# The optimizing compiler would cost a build more time than it saves.
JVM_FLAGS+=(-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m)
# Pauses do not matter in a build, and this collector needs the least processor time.
JVM_FLAGS+=(-XX:+UseSerialGC -Xms768m -Xmn512m -XX:MetaspaceSize=256m)
export MAVEN_OPTS="${JVM_FLAGS[*]} ${MAVEN_OPTS:-}"
maven=(mvn --no-transfer-progress --batch-mode "$@")
[ "$*" = verify ] || exec "${maven[@]}"

# The command before each commit shows only its progress, its failures and one count.
mkdir -p target
echo "Building and testing. The whole log is in target/verify.log."
"${maven[@]}" 2>&1 | tee target/verify.log | node .mvn/summary.mjs
