# ./superblock, ./mvnw and tools/bench/run share these functions. All must run on bash 3.2, which macOS has.

JVM_FLAGS=(--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow)

fail() {
  echo "superblock: $*" >&2
  exit 1
}

# Sets JAVA_HOME to a JDK 25. It reads each JDK's release file, because starting them would be slow.
find_java() {
  local home on_path
  on_path=$(readlink -f "$(command -v javac)" 2>/dev/null || true)
  for home in "${JAVA_HOME:-}" "${on_path%/bin/javac}" "${JAVA_HOME_25_X64:-}" /usr/lib/jvm/* /opt/java/* \
    ~/.sdkman/candidates/java/* ~/.jdks/* {~,}/Library/Java/JavaVirtualMachines/*/Contents/Home \
    {/opt/homebrew,/usr/local}/opt/openjdk*/libexec/openjdk.jdk/Contents/Home; do
    if [ -x "$home/bin/javac" ] && grep -qs '^JAVA_VERSION="25[."]' "$home/release"; then
      export JAVA_HOME=$home
      return
    fi
  done
  fail "found no JDK 25. Install Temurin 25 (https://adoptium.net), or set JAVA_HOME to a JDK 25."
}

# Runs Java in its own process group. Ctrl-C then reaches Java alone, which stops its child processes in order.
run_java_job() {
  local job code interrupted=
  set -m
  "$JAVA_HOME/bin/java" "${JVM_FLAGS[@]}" "$@" </dev/null &
  job=$!
  trap 'interrupted=130; kill -TERM "$job" 2>/dev/null || true' INT TERM HUP
  while true; do
    code=0
    wait "$job" || code=$?
    kill -0 "$job" 2>/dev/null || exit "${interrupted:-$code}"
  done
}
