# shellcheck shell=sh
# Sends regular files one after the other, each with exactly as many bytes as the caller knows, and a line for each on standard error: its
# SHA-256 as it is now, which tells whether those bytes are the file. Arguments: SIZE PATH...
while [ $# -gt 0 ]; do
  if [ "$1" != 0 ]; then
    dd if="$2" bs="$1" count=1 iflag=fullblock conv=sync status=none 2>/dev/null || head -c "$1" /dev/zero
  fi
  { [ -f "$2" ] && sha256sum <"$2"; } >&2 || echo gone >&2
  shift 2
done
