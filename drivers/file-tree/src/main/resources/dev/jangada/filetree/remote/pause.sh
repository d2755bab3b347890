# shellcheck shell=sh disable=SC2016 # Quoted programs are expanded by the shell that runs them.
# Freezes control groups, stages what has changed in some directories, and thaws. See docs/design/pause.md. flush.sh comes first.
# Arguments: BUDGET REHEARSAL_LIMIT OTHER_WORK PAUSES PARENT MEMBERS FLUSHED TREE_SH, then seven for each directory. The times are in seconds.
# OTHER_WORK is how long Jangada works during the pause, or "none". PAUSES is how many of these scripts share the free space.
# Each line of the output is an event for Pause.java. It answers "ready" with "go", and ends its own work with "continue".
set -u
budget=$1 rehearsal_limit=$2 other_work=$3 pauses=$4 parent=$5 members=$6 flushed=$7 tree=$8
shift 8
PATH=$PATH:/usr/sbin:/sbin
exec 3>&1

refuse() {
  echo "refused $*" >&3
  exit 0
}

# The guard is the only process that freezes, so nothing is ever frozen without it. It first moves to the control groups of the first
# process, where the end of a Job or of a login session does not reach it. While the groups are frozen, it starts no program.
# cgroup v1 misses a process that is just starting another, so the guard repeats its request for as long as its timer runs.
# It also reports FREEZING again when a process enters a frozen group, as the command of a probe does. That is no thaw.
guard='
  budget=$1 switch=$2 on=$3 off=$4
  shift 4
  trap "" HUP INT TERM PIPE
  echo -1000 2>/dev/null >/proc/self/oom_score_adj
  while IFS=: read -r _ controllers path; do
    hierarchy=/sys/fs/cgroup/${controllers#name=}
    [ -n "$controllers" ] || [ ! -d /sys/fs/cgroup/unified ] || hierarchy=/sys/fs/cgroup/unified
    [ ! -e "$hierarchy$path/cgroup.procs" ] || echo $$ >"$hierarchy$path/cgroup.procs"
  done </proc/1/cgroup
  [ "$(cat /proc/1/cgroup)" = "$(cat /proc/$$/cgroup)" ] || { echo "refused guard"; exit; }
  start=$(date +%s%3N)
  exec 6<&0
  timeout -s KILL "$budget" grep -qx done <&6 &
  for group; do echo "$on" >"$group/$switch"; done
  for group; do
    while read -r state <"$group/$switch" && [ "$state" = FREEZING ] && read -r _ _ timer _ </proc/$!/stat && [ "$timer" != Z ]; do
      echo "$on" >"$group/$switch"
    done
  done
  result=late
  wait $! && result=whole
  for group; do
    read -r state <"$group/$switch" && [ "$state" != "$off" ] || result=late
    echo "$off" >"$group/$switch"
  done
  echo "thawed $result $(($(date +%s%3N) - start))"'

# Sets groups: the parents if they have all members, because commands then still start in them and only wait. Otherwise the members.
find_groups() {
  groups=
  all=$(find "$hierarchy" -type d | grep -E "/[^/]*($(echo "$members" | tr ' ' '|'))[^/]*\$")
  common=$(echo "$all" | sed -nE "s#^(.*/($parent))/.*#\\1#p" | sort -u)
  [ -n "$common" ] && ! echo "$all" | grep -qvF "$(echo "$common" | sed 's#$#/#')" || common=
  for member in $members; do
    # A sandbox such as a virtual machine has no group with the processes of the container.
    echo "$all" | grep -F "$member" | while read -r group; do find "$group" -name cgroup.procs -exec cat {} +; done | grep -q . || return
  done
  groups=${common:-$all}
}

are_frozen() {
  for group in $groups; do grep -qx "$frozen" "$group/$status" || return; done
}

# Files without names take no space once this process has ended, however it ends.
open_files() {
  folder=$(mktemp -d /var/lib/.jangada-pause-XXXXXXXXXXXX) || return
  command exec 4>"$folder/listings" 5>"$folder/archives" 6>"$folder/names"
  opened=$?
  rm -r -- "$folder"
  return $opened
}

# Stages each directory within a time. With the status 97, one was not searched completely; with 99, one has changed meanwhile.
stage() {
  limit=$1 result=0
  shift
  while [ $# -gt 0 ]; do
    (
      trap '' XFSZ
      ulimit -f "$blocks"
      exec timeout -s KILL "$limit" unshare --mount --propagation slave sh -c "$tree" tree.sh stage "$1" "$2" "$3" "$4" "$5" "$6" "$7" </dev/null 7<&-
    )
    code=$?
    case $code in 0) ;; 97 | 99) result=$code ;; *) return $code ;; esac
    echo "staged $(stat -L --printf '%s ' /proc/self/fd/4 /proc/self/fd/5)"
    shift 7
  done
  return $result
}

for tool in flock setsid timeout; do command -v $tool >/dev/null || refuse tool $tool; done
groups=
for hierarchy in /sys/fs/cgroup/freezer /sys/fs/cgroup/unified /sys/fs/cgroup; do
  [ -n "$groups" ] || [ ! -e $hierarchy/cgroup.procs ] || find_groups
done
first=$(echo "$groups" | sort | head -n 1)
if [ -e "$first/freezer.state" ]; then
  switch=freezer.state on=FROZEN off=THAWED status=freezer.state frozen=FROZEN
elif [ -e "$first/cgroup.freeze" ]; then
  switch=cgroup.freeze on=1 off=0 status=cgroup.events frozen='frozen 1'
else
  refuse groups
fi
exec 7<"$first"
flock -n 7 || refuse busy
for group in $groups; do [ "$(cat "$group/$switch")" = $off ] || refuse busy; done

took=0
if [ $# -gt 0 ]; then
  # By default, the kubelet evicts Pods when less than 15 % is free. Half of the space above that is used, in blocks of 512 bytes.
  blocks=$(stat -f -c '%a %b %S' /var/lib | awk -v pauses="$pauses" '{ printf "%.0f", ($1 - 0.15 * $2) * $3 / 1024 / pauses }')
  { [ "$blocks" -gt 0 ] && open_files; } || refuse space
  # The same work without a pause shows how long it takes.
  start=$(date +%s%3N)
  errors=$(stage "$rehearsal_limit" "$@" 2>&1 >/dev/null)
  code=$?
  took=$(($(date +%s%3N) - start))
  awk -v took=$took -v limit="$rehearsal_limit" 'BEGIN { exit took >= limit * 1000 }' || refuse slow
  case $code:$errors in
    *'No space left'* | *'File too large'* | *'Wrote only'*) refuse space ;;
    97:*'Permission denied'*) refuse error "$(echo "$errors" | tail -n 1)" ;;
    0:* | 97:* | 99:*) ;;
    *) refuse error "$(echo "$errors" | tail -n 1)" ;;
  esac
  open_files || refuse space
  echo "holder $$ ${folder##*-}"
fi

# A process freezes only when its system call has returned, which can take long on a busy disk. It gets the time that the work leaves.
patience=$(awk -v budget="$budget" -v staging=$took -v other="$other_work" \
  'BEGIN { other *= 1000; printf "%.0f", 1000 * budget - (staging > other ? staging : other) }')

# This leaves little for the flush within the pause.
flush 30 "$flushed" >/dev/null 2>&1 7<&-

# Other nodes may still be rehearsing. Empty lines are heartbeats.
echo ready
while line=$(timeout 90 sh -c 'read -r line && echo "$line"') && [ -z "$line" ]; do :; done
[ "$line" = go ] || exit 0

await_freeze() {
  deadline=
  until are_frozen; do
    # This fails once the guard has ended.
    echo || return
    if [ -n "$deadline" ]; then
      [ "$(date +%s%3N)" -lt "$deadline" ] || return
    elif read -r state <"$first/$switch" && [ "$state" != $off ]; then
      deadline=$(($(date +%s%3N) + patience))
    fi
    sleep 0.005
  done
}

# shellcheck disable=SC2086 # The names of these groups have no spaces.
outcome=$({
  await_freeze || exit
  flush "$budget" "$flushed" >/dev/null 2>&1 7<&-
  echo frozen >&3
  errors=$(stage "$budget" "$@" 2>&1 >&3)
  code=$?
  if [ $code != 0 ]; then
    echo "failed $code $(echo "$errors" | grep . | head -n 1)" >&3
  elif [ "$other_work" = none ] || timeout "$budget" sh -c 'read -r line && [ "$line" = continue ]' >/dev/null; then
    echo 'done'
  fi
} | setsid sh -c "$guard" guard "$budget" $switch $on $off $groups 2>/dev/null 3>&- 4>&- 5>&- 6>&-)
if [ -z "$outcome" ]; then
  # Someone has killed the guard.
  for group in $groups; do echo $off >"$group/$switch"; done
fi
exec 7<&-
echo "${outcome:-thawed late 0}"

# The staged files are read meanwhile. A connection that is lost without notice sends no more lines.
while timeout 90 sh -c 'read -r _'; do :; done
