# shellcheck shell=sh
# Prints what is in the directories of an etcd member; changes nothing. Arguments: DATA_DIRECTORY LOG_DIRECTORY
set -eu
free() {
  place=/${1#/}
  while [ ! -d "$place" ]; do
    place=${place%/*}
    place=${place:-/}
  done
  df -B1 --output=avail "$place" | tail -n 1
}
echo "free $(free "$1")"
echo "log-free $(free "$2")"
database=$1/member/snap/db
if [ -f "$database" ]; then
  echo "database $(stat -c %s "$database")"
  echo "allocated $(($(stat -c '%b * %B' "$database")))"
  # etcd keeps it locked. Any other failure of flock must not pass for a running etcd.
  flock -s -n -E 75 "$database" true || { [ $? = 75 ] && echo running; } || exit 1
fi
[ ! -r /etc/fstab ] || while read -r device mount _ options _; do
  case $device,$options, in \#* | *,noauto,*) continue ;; esac
  mount=${mount%/}
  [ -n "$mount" ] || continue
  for directory in "$1" "$2"; do
    case $(readlink -m -- "$directory")/ in "$mount"/*) mountpoint -q "$mount" || echo "unmounted $mount" ;; esac
  done
done </etc/fstab
# The names end with a date, so the last of each kind is the newest.
last() { for copy; do [ ! -e "$copy" ] || echo "backup $copy"; done | tail -n 1; }
last /var/backups/etcd-*/snapshot.db
last /etc/kubernetes/tmp/kubeadm-backup-etcd-*/etcd
last "$1"/member.before-recovery-*
[ ! -e /var/lib/kubelet/kubeadm-flags.env ] || echo kubeadm
for file in "$2"/*.wal; do
  [ ! -f "$file" ] || echo "log ${file##*/}"
done | tail -n 2
place=/var/lib/jangada/recovery
if [ -f "$place/active" ]; then
  echo "recovery $(head -c 500 "$place/active")"
  plan=$place/$(cut -d ' ' -f 1 "$place/active")/plan.json
  [ ! -f "$plan" ] || grep -qE '"case": ?"(quorum-lost|all-lost|wrong-data)"' "$plan" || echo joining
fi
