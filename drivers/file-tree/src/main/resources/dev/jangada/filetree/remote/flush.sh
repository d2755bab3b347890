# shellcheck shell=sh
# flush SECONDS PATTERN   Writes the cached data of the file systems whose mount points match. Only those that have a block device to
# themselves count: others may be network storage that hangs, or the node's own busy disk.
flush() {
  [ -z "$2" ] || awk -v pattern="$2" '$4 == "/" && $5 ~ pattern && / - [^ ]+ \/dev\// && !seen[$3]++ { print $5 }' /proc/self/mountinfo |
    while read -r point; do timeout -s KILL "$1" sync -f -- "$point"; done
}
