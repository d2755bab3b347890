# shellcheck shell=sh
# Runs tree.sh, and kills all its processes if heartbeat.sh falls silent or the volume is detached. See docs/design/file-tree.md.
# Arguments: NAME SECONDS COMMAND... The watchdog itself is outside the mount namespace, and holds no volume.
name=$1 patience=$2
shift 2

# A process ID can be reused, so the parent is asked for.
command_runs() {
  read -r _ _ _ parent _ </proc/self/stat && [ "$parent" = $$ ]
}

# Descriptor 8 of tree.sh prevents an unmount, but not a lazy one.
is_detached() {
  id=$(sed -n 's/^mnt_id:[[:space:]]*//p' /proc/$$/fdinfo/8)
  [ -n "$id" ] || return
  grep -q "^$id " /proc/$$/mountinfo && return 1
  # A chroot can hide the mount of the root directory.
  grep -q '^[^ ]* [^ ]* [^ ]* [^ ]* / ' /proc/$$/mountinfo
}

# The script is stopped first and killed last, so it starts nothing new, and its namespace cannot be taken for another.
# shellcheck disable=SC3013 # dash, bash and BusyBox have -ef.
kill_all() {
  kill -STOP $$
  [ /proc/self/ns/mnt -ef /proc/$$/ns/mnt ] || for signal in STOP KILL; do
    for process in /proc/[0-9]*; do
      if [ "$process" != /proc/$$ ] && [ "$process/ns/mnt" -ef /proc/$$/ns/mnt ]; then kill -$signal "${process#/proc/}"; fi
    done
  done
  kill -KILL $$
}

{
  # Other processes ignore this signal.
  trap 'left=$patience' WINCH
  printf %s "$name" >/proc/self/comm || exit
  left=$patience
  while sleep 1 && command_runs; do
    if [ $((left -= 1)) -le 0 ] || is_detached; then
      command_runs && kill_all
      exit
    fi
  done
} </dev/null >/dev/null 2>&1 &
exec "$@"
