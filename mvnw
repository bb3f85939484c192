#!/usr/bin/env bash
# Runs the Maven on your PATH with a JDK 25, whatever your default Java is.
set -euo pipefail
cd "$(dirname "$0")"
source .mvn/java.sh

has() { command -v "$1" >/dev/null; }

has mvn || fail "found no 'mvn' on the PATH. Install Apache Maven 3.8.7 or newer."
has npm || fail "found no 'npm' on the PATH. Install Node.js 20 or newer."
find_java
# The optimizing compiler would cost a build more time than it saves.
JVM_FLAGS+=(-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m)
# Pauses do not matter in a build, and this collector needs the least processor time.
JVM_FLAGS+=(-XX:+UseSerialGC -Xms768m -Xmn512m -XX:MetaspaceSize=256m)
export MAVEN_OPTS="${JVM_FLAGS[*]} ${MAVEN_OPTS:-}"
exec mvn --no-transfer-progress --batch-mode "$@"
