# shellcheck shell=sh
# A systemd service that thaws a volume if Jangada does not. Arguments: PATH SECONDS-WITHOUT-A-HEARTBEAT SECONDS-IN-ALL
path=$1 patience=$2 limit=$3 left=$2
trap 'left=$patience' WINCH
# This keeps the mount busy. A frozen file system can be unmounted, but then holds its disk, and has no path at which to thaw it.
cd "$path" || exit
while [ $((left -= 1)) -gt 0 ] && [ $((limit -= 1)) -gt 0 ]; do sleep 1; done
# A pre hook that has not ended can still freeze it, but is no reason to keep the disk.
until fsfreeze --unfreeze "$path" 2>/dev/null || [ $((limit -= 1)) -le 0 ]; do cd / && sleep 1; done
