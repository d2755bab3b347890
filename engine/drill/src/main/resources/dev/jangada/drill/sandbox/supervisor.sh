# shellcheck shell=bash disable=SC2317,SC2329 # The do_ functions are called by name.
# The first process of a sandbox: when it exits, the kernel kills all others and frees the mounts. It builds the root directory of the
# programs, verifies the isolation, and then serves requests from standard input.
# Arguments: SECONDS MEMORY_BYTES DATA_BYTES DATA_DIRECTORY|'' root|user OUTER_NETWORK_NAMESPACE OUTER_MOUNT_NAMESPACE
# Exit codes: 0 the input was closed, 97 the input fell silent, 98 the time is over.
set -eu
unset SUPERVISOR
# The first process ignores signals without a handler, which would delay a shutdown.
trap 'exit 1' TERM
seconds=$1 memory=$2 data_bytes=$3 data_directory=$4 mode=$5 outer_network=$6 outer_mounts=$7
readonly SILENCE_SECONDS=60 MAX_LOG_SIZE=8M MIN_HEAP_BYTES=33554432
# In a range that neither distributions nor systemd assign. Source: systemd, docs/UIDS-GIDS.md.
readonly USER_ID=61000
state=/dev/shm root=/dev/shm/root

fail() {
  echo "$*" >&2
  exit 1
}

verify_namespaces() {
  [ $$ = 1 ] || fail "no private PID namespace"
  [ "$(readlink /proc/self/ns/mnt)" != "$outer_mounts" ] || fail "no private mount namespace"
  [ "$(readlink /proc/self/ns/net)" != "$outer_network" ] || fail "no private network namespace"
  [ "$(sed 1d /proc/self/net/route)" = '' ] || fail "the network namespace has a route"
  local name
  while IFS=': ' read -r name _; do
    case $name in
      # Tunnel modules add an unconfigured device to every namespace.
      Inter-* | face | lo | tunl0 | sit0 | gre0 | gretap0 | erspan0 | ip_vti0 | ip6_vti0 | ip6tnl0 | ip6gre0) ;;
      *) fail "the network namespace has the interface $name" ;;
    esac
  done </proc/self/net/dev
}

start_loopback() {
  if command -v ip >/dev/null || ! command -v perl >/dev/null; then
    ip link set lo up
  else
    # Source: netdevice(7): SIOCSIFFLAGS with IFF_UP.
    perl -e 'socket(S, 2, 2, 0) && ioctl(S, 0x8914, $request = pack("a16 s x22", "lo", 1)) or die "lo: $!\n"'
  fi
}

# The root has only the system's programs and libraries, read-only, so there is no list of secrets and sockets to keep complete.
build_root() {
  local path owner=0
  [ "$mode" = user ] || owner=$USER_ID
  umask 022
  mount -n -t tmpfs -o mode=700 jangada-drill "$state"
  mkdir "$root"
  mount -n -t tmpfs -o mode=755,nosuid jangada-drill "$root"
  mkdir "$root"/{usr,etc,dev,proc,tmp,files,programs,data}
  for path in /bin /sbin /lib /lib64 /usr/bin /usr/sbin /usr/lib /usr/lib64; do
    if [ -L "$path" ]; then
      cp -P "$path" "$root$path"
    elif [ -d "$path" ]; then
      mkdir "$root$path"
      mount -n --rbind "$path" "$root$path"
      mount -n -o remount,bind,ro "$root$path"
    fi
  done
  for path in /dev/null /dev/urandom; do
    : >"$root$path"
    mount -n --bind "$path" "$root$path"
  done
  echo '127.0.0.1 localhost' >"$root/etc/hosts"
  # Containers that mask parts of /proc forbid this. The programs only need it for their metrics.
  mount -n -t proc -o ro,nosuid,nodev,noexec proc "$root/proc" 2>/dev/null || :
  local private=mode=700,uid=$owner,gid=$owner,nosuid,nodev
  mount -n -t tmpfs -o "$private,noexec,size=64m" jangada-drill "$root/tmp"
  mount -n -t tmpfs -o "$private,noexec,size=256m" jangada-drill "$root/files"
  mount -n -t tmpfs -o "$private,size=1g" jangada-drill "$root/programs"
  if [ -z "$data_directory" ]; then
    mount -n -t tmpfs -o "$private,noexec,size=$data_bytes" jangada-drill "$root/data"
  else
    chown "$owner:$owner" "$data_directory"
    mount -n --bind "$data_directory" "$root/data"
  fi
  mount -n -o remount,bind,ro "$root"
  umask 077

  inside=(env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C HOME=/tmp "$(command -v chroot)" "$root" setpriv --no-new-privs)
  if [ "$mode" = user ]; then
    inside+=(--securebits '+noroot,+noroot_locked' --)
  else
    inside+=(--reuid "$USER_ID" --regid "$USER_ID" --clear-groups --)
  fi
}

verify_root() {
  # shellcheck disable=SC2016 # For the inner shell.
  "${inside[@]}" sh -c '
    for path in /etc/kubernetes /etc/ssl /var /run /home /root /sys /usr/local; do
      [ ! -e "$path" ] || { echo "$path is visible" >&2; exit 1; }
    done
    for path in / /etc /usr/bin /usr/lib; do
      [ ! -w "$path" ] || { echo "$path is writable" >&2; exit 1; }
    done
    ! chroot / true 2>/dev/null || { echo "the programs would have privileges" >&2; exit 1; }' </dev/null
}

# Prints a setting of the sandbox's own control group, or nothing. Arguments: CONTROLLER FILE_IN_V1 FILE_IN_V2
cgroup_setting() {
  local controllers path
  while IFS=: read -r _ controllers path; do
    case ,$controllers,:$path in
      ,,:*"/$0.scope") cat "/sys/fs/cgroup$path/$3" ;;
      *,"$1",*:*"/$0.scope") cat "/sys/fs/cgroup/$1$path/$2" ;;
    esac 2>/dev/null || :
  done </proc/self/cgroup
}

# The requests. Files are written as the programs' user, in their root, so a link cannot lead out.

do_ping() {
  find "$state" -maxdepth 1 -name '*.log' -size "+$MAX_LOG_SIZE" \
    -exec sh -c 'tail -c 1M "$1" >"$1.old"; : >"$1"' sh {} \;
}

# Arguments: PATH OFFSET BYTES zcat|cat, and the bytes follow. They are consumed even if the write fails, so they are never read as a request.
do_write() {
  local codes
  timeout --foreground "$SILENCE_SECONDS" dd bs=1M count="$3" iflag=count_bytes,fullblock status=none <&3 | {
    # Small syncs spare the real etcd member one long stall when the kernel flushes the whole file.
    # shellcheck disable=SC2016
    "${inside[@]}" bash --norc -o pipefail -c '{ [ "$2" != 0 ] || mkdir -p -- "${1%/*}"; } &&
      "$3" | dd of="$1" seek="$2" bs=1M oflag=seek_bytes conv=fdatasync status=none' sh "$1" "$2" "$4"
    code=$?
    cat >/dev/null
    exit "$code"
  }
  codes=("${PIPESTATUS[@]}")
  case ${codes[0]} in
    0) return "${codes[1]}" ;;
    124) exit 97 ;;
    *) exit 1 ;;
  esac
}

# Arguments: COMMAND...
do_run() {
  "${inside[@]}" "$@"
}

# Stores the output of a command that sees the machine's files. Arguments: PATH COMMAND...
do_fetch() {
  local -
  set -o pipefail
  "${@:2}" | "${inside[@]}" dd of="$1" bs=1M status=none
}

# Prints the process ID. Arguments: NUMBER COMMAND...
do_start() {
  # Go collects garbage early enough only if it knows its share. Files in memory count against the same limit.
  local files percent=55 heap
  files=$(df -B1 --output=used -t tmpfs "$root"/{programs,files,data} | sed 1d | tr '\n' +)
  [[ $2 != *etcd* ]] || percent=25
  heap=$(((memory - (${files}0)) * percent / 100))
  (
    [ "$memory_limit" = total ] || ulimit -d $((memory / 1024))
    exec "${inside[@]}" env GOMEMLIMIT=$((heap > MIN_HEAP_BYTES ? heap : MIN_HEAP_BYTES)) "${@:2}"
  ) >>"$state/$1.log" 2>&1 3<&- &
  echo $!
}

# Prints nothing while a process runs, then its exit code. Arguments: PID
do_status() {
  kill -0 "$1" 2>/dev/null || {
    wait "$1"
    echo $?
  }
}

# Arguments: SIGNAL PID
do_signal() {
  kill -s "$1" "$2" 2>/dev/null || :
}

# Arguments: NUMBER
do_log() {
  cat "$state/$1.log.old" "$state/$1.log" 2>/dev/null | tail -c 256K | tr -d '\0'
}

# Prints how many processes the kernel has killed for lack of memory since the sandbox started.
do_oom_kills() {
  echo $(($(sed -n 's/^oom_kill //p' /proc/vmstat) + 0 - ${earlier_kills:-0}))
}

verify_namespaces
start_loopback
build_root
verify_root
echo 1000 >/proc/self/oom_score_adj
ionice -c 2 -n 7 -p $$ 2>/dev/null || :
earlier_kills=$(do_oom_kills)
memory_limit=each cpu_limit=none
limit=$(cgroup_setting memory memory.limit_in_bytes memory.max)
# A drop-in can change the limit. cgroup v1 shows "none" as a number with 19 digits.
if [[ $limit =~ ^[0-9]{1,15}$ ]]; then memory_limit=total memory=$limit; fi
if [[ $(cgroup_setting cpu cpu.cfs_quota_us cpu.max) =~ ^[0-9] ]]; then cpu_limit=quota; fi
# This /proc is the machine's, so it has the ID under which others find this process.
read -r pid _ </proc/self/stat
printf '0 %s\0' "$pid $memory $mode $memory_limit $cpu_limit"

# A request is the number of its words and the words; a response is an exit code and a text. Each ends with a zero byte.
set +e
exec 3<&0 </dev/null
while [ "$SECONDS" -lt "$seconds" ]; do
  words=()
  while [ ${#words[@]} -le "${words[0]:-0}" ]; do
    IFS= read -r -d '' -t "$SILENCE_SECONDS" -u 3 word || exit $(($? > 128 ? 97 : 0))
    words+=("$word")
  done
  "do_${words[1]}" "${words[@]:2}" >"$state/0" 2>"$state/1"
  code=$?
  printf '%s %s\0' "$code" "$(<"$state/$((code != 0))")" || exit 0
done
exit 98
