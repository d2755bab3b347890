# shellcheck shell=sh
# Sends a regular file, and its SHA-256 on standard error. Argument: PATH.
[ -e "$1" ] || exit 44
[ -f "$1" ] || exit 45
sha256sum <"$1" >&2 &
cat <"$1" && wait $!
