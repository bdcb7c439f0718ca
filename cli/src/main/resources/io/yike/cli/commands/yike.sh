#!/bin/sh
# The launcher in the release package: finds Java 25, or else a newer one, and runs the command line.
set -eu
begun=$(date +%s%3N)
# The date of macOS has no %N, and that of Ubuntu 26.04 prints up to nine digits.
case "$begun" in *[!0-9]*) begun= ;; esac
[ ${#begun} = 13 ] || begun=$(date +%s)000
script=$0
while [ -L "$script" ]; do
  link=$(readlink "$script")
  case "$link" in /*) script=$link ;; *) script=$(dirname "$script")/$link ;; esac
done
home=$(CDPATH= cd -- "$(dirname -- "$script")/.." && pwd -P)

# Java uses the locale's character set for arguments, file names and the services' environment, and a service manager
# often sets no locale. A warning counts too: if one category's locale is not installed, Java uses none of them.
is_utf8() { [ "$(env "$@" locale charmap 2>&1)" = UTF-8 ]; }
if ! is_utf8; then
  for name in C.UTF-8 en_US.UTF-8 $(locale -a 2>/dev/null | grep -ai 'utf-*8$'); do
    if is_utf8 LC_ALL="$name"; then export LC_ALL="$name"; break; fi
  done
fi

# Prints Java's major version, or nothing if the folder has no Java.
version_of() {
  [ -n "$1" ] && [ -x "$1/bin/java" ] || return 0
  { cat "$1/release" || "$1/bin/java" -version 2>&1; } 2>/dev/null | sed -nE 's/^(JAVA_VERSION=|.* version )"([0-9]+).*/\2/p'
}

# The supervisor of a real city only waits, so its heap starts small.
small=
if [ "${1:-}" = serve ]; then small=-Xms12m; fi

on_path=$(command -v java || true)
while [ -L "$on_path" ]; do
  link=$(readlink "$on_path")
  case "$link" in /*) on_path=$link ;; *) on_path=$(dirname "$on_path")/$link ;; esac
done
java=
for candidate in "${JAVA_HOME:-}" "${on_path%/bin/java}" /usr/lib/jvm/* "${HOME:-}"/.sdkman/candidates/java/* "${HOME:-}"/.jdks/* \
  /Library/Java/JavaVirtualMachines/*/Contents/Home "${HOME:-}"/Library/Java/JavaVirtualMachines/*/Contents/Home \
  /opt/homebrew/opt/openjdk*/libexec/*/Contents/Home /usr/local/opt/openjdk*/libexec/*/Contents/Home; do
  version=$(version_of "$candidate")
  if [ "$version" = 25 ]; then java=$candidate; break; fi
  if [ "${version:-0}" -gt 25 ]; then java=${java:-$candidate}; fi
done
if [ -z "$java" ]; then
  echo "yike: no Java 25 or newer was found (searched JAVA_HOME, PATH, /usr/lib/jvm, ~/.sdkman, ~/.jdks, /Library/Java and Homebrew); install one, for example from https://adoptium.net, or set JAVA_HOME" >&2
  exit 1
fi

export YIKE_HOME="$home" YIKE_BEGUN_AT="$begun"
# shellcheck disable=SC2086 # a list of flags
exec "$java/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UseBASE64Intrinsics -Xmx512m $small \
  --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
  -Dfile.encoding=UTF-8 -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8 \
  -cp "$home/lib/*" io.yike.cli.commands.Yike "$@"
