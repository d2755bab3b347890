# shellcheck shell=sh disable=SC2086 # Lists are split into words.
# Listens on free ports until standard input ends, so that other hosts can try to connect. Prints all ports on which this host listens.
# Arguments: ADDRESS, then the ports.
address=$1
shift
set -f
PATH=$PATH:/usr/sbin:/sbin
LC_ALL=C
export PATH LC_ALL
case $address in *:*) address="[$address]" ;; esac

listens() { ss -Hlnt | awk '{sub(/.*:/, "", $4); print $4}' | grep -qx "$1"; }
sockets=
for port; do
  listens "$port" || sockets="$sockets --listen=$address:$port"
done
listener=
if [ -n "$sockets" ] && command -v systemd-socket-activate >/dev/null; then
  timeout 300 systemd-socket-activate --accept $sockets true >/dev/null 2>&1 &
  listener=$!
  tries=100
  until listens "${sockets##*:}" || [ "$tries" = 0 ] || ! kill -0 "$listener" 2>/dev/null; do
    sleep 0.1
    tries=$((tries - 1))
  done
fi
ss -Hlnt | awk '{sub(/.*:/, "", $4); if (!seen[$4]++) print $4}'
echo end
cat >/dev/null
[ -z "$listener" ] || kill "$listener" 2>/dev/null
