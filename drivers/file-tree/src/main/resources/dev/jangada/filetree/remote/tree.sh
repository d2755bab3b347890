# shellcheck shell=sh disable=SC2016,SC2154 # Quoted programs are expanded by the shell or awk that runs them.
# Lists, reads and writes one directory or block device. Runs as root in a mount namespace of its own: see docs/design/file-tree.md.
# Arguments: ACTION PATH IDENTITY UID:GID[,GROUP...] ARGUMENT...
# The variable pieces has the text of pieces.py. The exit codes from 90 are those of RemoteScript.
set -u
action=$1 path=$2 identity=$3 user=$4
shift 4
PATH=$PATH:/usr/sbin:/sbin SHELL=/bin/sh
export PATH SHELL
unset TAR_OPTIONS POSIXLY_CORRECT
root=/ volume=/tmp
export depth=

fail() {
  echo "${2-}" >&2
  exit "$1"
}

require() {
  for tool; do command -v "$tool" >/dev/null || fail 90 "$tool"; done
}

# Mounts the directory on /tmp, which every user can reach and no tool trusts. Argument: further mount options.
attach() {
  [ -d "$path" ] || fail 92
  # A bind does not make a mount busy, so the kubelet would release a disk that is still mounted here. A server may refuse root.
  { command exec 8<"$path"; } 2>/dev/null
  mount -n --bind -- "$path" /tmp || exit 94
  mount -n -o "remount,bind,nodev,noexec,nosymfollow${1-}" /tmp 2>/dev/null || mount -n -o "remount,bind,nodev,noexec${1-}" /tmp || exit 94
  [ -z "$identity" ] || [ "$(stat -L -c %d:%i /tmp)" = "$identity" ] || fail 93
}

# Old kernels and old versions of mount ignore the option without an error.
has_nosymfollow() {
  awk '$5 == "/tmp" { options = $6 } END { exit options !~ /nosymfollow/ }' /proc/self/mountinfo
}

be_nice() {
  renice -n 10 -p $$ >/dev/null 2>&1
  ionice -c 2 -n 7 -p $$ >/dev/null 2>&1
}

attach_for_reading() {
  be_nice
  attach ,ro
}

# For commands that open files by name, and so would follow a link that has replaced a directory.
attach_for_names() {
  attach_for_reading
  has_nosymfollow || fail 94 nosymfollow
}

# Without nosymfollow, programs run in a root directory in which only the volume is writable.
confine() {
  has_nosymfollow && return
  root=/sys volume=/volume
  mount -n -t tmpfs -o mode=755 jangada /sys && mkdir /sys/volume /sys/sys && mount -n --bind /tmp /sys/volume || exit 94
  for system in /bin /lib /lib64 /sbin /usr; do
    [ -d $system ] || continue
    mkdir /sys$system && mount -n --bind $system /sys$system && mount -n -o remount,bind,ro /sys$system || exit 94
  done
  mount -n -o remount,ro /sys || exit 94
}

attach_for_writing() {
  attach ""
  confine
}

# The path of an attached device is a mount of the kubelet, which stays busy between the programs that open it.
hold_device() {
  [ -b "$path" ] || fail 96
  exec 8<"$path"
}

# Runs a command in the directory.
inside() {
  set -- sh -c 'cd "$0" && exec "$@"' "$volume" "$@"
  [ "$user $root" = "0:0 /" ] || set -- chroot --userspec="${user%%,*}" --groups="${user#*:}" "$root" "$@"
  "$@"
}

# Writes an archive. What cannot be opened is noticed by its absence, so only other errors are passed on.
archive() {
  { inside tar --create --file=- --format=posix --pax-option=delete=atime,delete=ctime,delete=mtime --blocking-factor=128 \
    --numeric-owner --hard-dereference --xattrs --xattrs-include='*' --warning=none "$@" 2>&1 >&3 |
    grep -v -E ': Cannot (stat|open|readlink|savedir|[a-z]*xattr[a-z]*): [^:]*$|^tar: Exiting with failure' >&2; } 3>&1
  return 0
}

# Sets name from its form for printf.
decode_name() {
  name=$(printf '%b.' "$1")
  name=${name%.}
}

# Each line has a name in its form for printf, an offset, and BYTES/LENGTH for each run of pieces from there. An empty line follows its
# hashes. The pieces become files in /sys, which is memory here, because a process for each would take ten times as long as the hash.
# Two lines are hashed at a time.
hashes='batch() {
  name=$(printf "%b." "$2") offset=$3 number=1000
  for run in $4; do
    dd if="${name%.}" bs=1M skip="$offset" count="${run%/*}" iflag=skip_bytes,count_bytes,fullblock,nonblock status=none |
      split -b "${run#*/}" - "/sys/$1$number"
    offset=$((offset + ${run%/*})) number=$((number + 1))
  done
  $0 /sys/"$1"*
  rm -f /sys/"$1"*
  echo
}
while read -r name offset runs; do
  batch a "$name" "$offset" "$runs" &
  if read -r name offset runs; then batch b "$name" "$offset" "$runs"; fi >/sys/second
  wait
  cat /sys/second
done'
# Python is several times as fast. With -I, it imports nothing from the volume. The arguments run a program where it is needed.
has_python() {
  "$@" python3 -I -S -c 'import concurrent.futures, typing, _hashlib; typing.Deque' </dev/null >/dev/null 2>&1
}
hash_pieces() {
  if has_python "$@"; then
    "$@" python3 -I -S -c "$pieces"
    return
  fi
  mount -n -t tmpfs -o size=80m,mode=1777,nodev,noexec jangada "${root%/}/sys" || exit 94
  umask 077
  # Many builds of sha256sum ignore the SHA instructions of the processor, and take five times as long.
  hasher='openssl dgst -sha256 -r'
  $hasher </dev/null >/dev/null 2>&1 || hasher=sha256sum
  "$@" sh -c "$hashes" "$hasher" 2>/dev/null
}
# Changes files in place, or the device in the argument. The lines: "file NAME SIZE" begins a file, "data OFFSET LENGTH" is followed by
# its bytes, "zeros OFFSET LENGTH", "set OWNER MODE TIME", and "end". What the storage refuses to set is found by the next listing.
patch='name=${1-}
write() { dd of="$name" bs=1M seek="$1" count="$2" iflag=count_bytes,fullblock oflag=seek_bytes,nonblock conv=nocreat,notrunc status=none; }
while read -r what a b c; do
  case $what in
    file) name=$(printf "%b." "$a") && name=${name%.} && truncate -c -s "$b" -- "$name" ;;
    data) write "$a" "$b" ;;
    zeros) { [ -f "$name" ] && fallocate -p -o "$a" -l "$b" -- "$name" 2>/dev/null; } || write "$a" "$b" </dev/zero && echo ;;
    set) { chown -h "$a" -- "$name"; chmod "$b" -- "$name"; touch -c -m -d "$c" -- "$name"; } 2>/dev/null || : ;;
    end) exit 0 ;;
    *) false ;;
  esac || exit
done
exit 1'
ranges='while read -r offset length; do
  dd if="$1" bs=1M skip="$offset" count="$length" iflag=skip_bytes,count_bytes,fullblock,nonblock status=none || exit
done'
read_ranges() {
  if has_python "$@"; then "$@" python3 -I -S -c "$pieces" "$name"; else "$@" sh -c "$ranges" sh "$name"; fi
}

# Lists the directories in the arguments. The types E, N and X are an excluded path, an unreadable directory, and a lost+found with
# content. The empty output keeps find from reordering the tests.
walk='exec find "$@" $depth -xdev -ignore_readdir_race -regextype posix-extended -regex "$excluded" -prune -printf "E $name" -o \
  -type d -path ./lost+found -prune \( -readable -printf "" ! -empty -printf "X $fields $name" -o -true \) -o \
  -type d ! \( -readable -executable \) -prune -printf "N $fields $name" -o -printf "%y $fields $name"'

# Lists the entries that have changed since a time. The arguments are further tests and the action.
young='exec find . -xdev -ignore_readdir_race -regextype posix-extended \( -regex "$excluded" -o -type d -path ./lost+found \) -prune -o \
  -newerct "$since" "$@"'
# A hash of the state of the entries whose names are in descriptor 6.
state_of_named() {
  inside xargs -0 -r stat --printf '%i %s %.9Z\n' -- </proc/self/fd/6 2>&1 | sha256sum
}
# Each 4 KiB that find writes would be an SSH packet of its own.
in_large_blocks() {
  dd bs=64k iflag=fullblock status=none
}

case $action in
  inspect)
    require awk cat chmod chown chroot date dd find grep head mktemp mount realpath sed sha256sum sleep split stat sync tar timeout xargs
    tar --sort=name --version 2>/dev/null | grep -q 'GNU tar' || fail 91 tar
    find . --version 2>/dev/null | grep -q GNU || fail 91 find
    [ -d "$path" ] || fail 92
    path=$(realpath -e -- "$path") || exit
    printf '%s\0' "$path"
    awk '{ print $5 }' /proc/self/mountinfo
    attach ,ro
    if has_nosymfollow; then printf '\0yes\0'; else printf '\0no\0'; fi
    find /tmp/ -maxdepth 0 -readable -executable -printf open
    stat -L --printf '\0%u\0%g\0%d:%i\0' /tmp && stat -f --printf '%T\0%S\0%b\0%f\0%a\0' /tmp && date +%s.%N
    ;;
  list)
    attach_for_reading
    export fields="$1" excluded="$2" name='%P\0%l\0'
    {
      inside sh -c "$walk" sh .
      printf 'end %s\0\0' $?
    } | in_large_blocks
    ;;
  list-named)
    attach_for_reading
    confine
    export fields="$1" excluded="$2" name='%p\0%l\0'
    {
      inside xargs -0 -r sh -c 'find "$@" -maxdepth 0 -type d -readable -executable -print0; :' sh 2>/dev/null |
        inside xargs -0 -r sh -c "$walk" sh
      status=$?
      # This is how xargs reports that find has ended with 1.
      printf 'end %s\0\0' $((status == 123 ? 1 : status))
    } | in_large_blocks
    ;;
  list-paths)
    # The input has a limit of the depth, which can be empty, before each name.
    attach_for_reading
    confine
    export fields="$1" excluded="$2" name='%p\0%l\0'
    {
      inside xargs -0 -n 2 sh -c 'depth=$0; '"$walk"
      status=$?
      printf 'end %s\0\0' $((status == 123 ? 1 : status))
    } | in_large_blocks
    ;;
  first)
    attach_for_reading
    inside find . -xdev -regextype posix-extended \( -regex "$1" -o -type d -path ./lost+found \) -prune -o \
      ! \( -type d -readable -executable \) -printf '%y ' -quit && printf end
    ;;
  changed)
    attach_for_reading
    export excluded="$1" since="$2"
    inside sh -c "$young" sh \( -type f -o -type "$3" \) -printf changed -quit && printf end
    ;;
  named)
    attach_for_reading
    inside timeout 10 find . -xdev -maxdepth 4 -regextype posix-extended -regex "$1" -prune -o -regex ".*/($2)" -printf '%y %f\n' |
      awk '!seen[$0]++ && ++count <= 1000'
    ;;
  mapped)
    # Prints the inodes of its file system that a process can write to through memory. A process that waits for other storage can block that.
    attach_for_reading
    device=$(awk '$5 == "/tmp" { split($3, number, ":") } END { printf "%02x:%02x", number[1], number[2] }' /proc/self/mountinfo)
    {
      printf '%s\n' /proc/[0-9]*/maps | timeout -s KILL 20 xargs grep -ahsE "^[^ ]+ .w.s [^ ]+ $device "
      [ $? = 137 ] || echo '- - - - end'
    } | awk '!seen[$5]++ { print $5 }'
    ;;
  stage)
    # For pause.sh. Appends a listing to descriptor 4, and an archive of the young entries to 5. An application waits, so it is not nice.
    attach ,ro
    confine
    export fields="$1" excluded="$2" since="$3" name='%p\0%l\0'
    inside sh -c "$young" sh \( -type f -o -type d -o -type l -o -type p \) -print0 >/proc/self/fd/6
    found=$?
    before=$(state_of_named)
    {
      if [ "$4" = all ]; then
        inside sh -c "$walk" sh .
      else
        inside env depth='-maxdepth 0' sh -c "$walk" sh . && inside env depth='-maxdepth 1' xargs -0 -r sh -c "$walk" sh </proc/self/fd/6
      fi
      printf 'end %s\0\0' $?
    } >&4 2>/dev/null &
    errors=$(archive --no-recursion --null --no-unquote --files-from=- </proc/self/fd/6 2>&1 >&5)
    wait
    [ -z "$errors" ] || fail 98 "$errors"
    # In a rehearsal, directories vanish while they are searched. During a pause, an error could hide a change.
    [ "$before" = "$(state_of_named)" ] || exit 99
    [ $found = 0 ] || exit 97
    ;;
  staged)
    be_nice
    [ -e "$1" ] || fail 95
    exec <"$1"
    case $(readlink /proc/self/fd/0) in *"$2"*) ;; *) fail 95 ;; esac
    dd bs=1M skip="$3" count="$4" iflag=skip_bytes,count_bytes status=none
    ;;
  access)
    attach_for_writing
    decode_name "$1"
    inside find "$name" -maxdepth 0 -printf 'found ' \( -readable -printf r -o -true \) \( -writable -printf w -o -true \) \
      \( -executable -printf x -o -true \)
    ;;
  try-chown)
    attach_for_writing
    inside sh -c 'file=$(mktemp .jangada-XXXXXXXX) || exit
      if chown -h 1 "$file"; then echo permitted; else stat -c %u "$file"; fi
      rm -f "$file"'
    ;;
  chmod)
    attach_for_writing
    inside xargs -0 -r chmod -v "$1" --
    ;;
  read)
    attach_for_names
    archive "$@" --no-recursion --null --no-unquote --files-from=-
    ;;
  read-all)
    attach_for_reading
    archive --sort=name --one-file-system --anchored --exclude=./lost+found "$@" .
    ;;
  header)
    attach_for_names
    decode_name "$1"
    archive --no-recursion --no-unquote "$name" </dev/null 2>/dev/null | head -c 131072
    ;;
  hashes)
    attach_for_reading
    confine
    hash_pieces inside
    ;;
  ranges)
    attach_for_names
    decode_name "$1"
    read_ranges inside
    ;;
  sums)
    attach ,ro
    confine
    # Each line would be an SSH packet of its own. With larger blocks, a slow disk could look stalled.
    inside xargs -0 -r sha256sum --zero -- 2>/dev/null | dd bs=4k iflag=fullblock status=none
    ;;
  modes)
    # tar reads no content for /dev/null, and marks the mode of a file that has an ACL or other attributes.
    attach_for_names
    inside tar --create --file=/dev/null --verbose --verbose --format=posix --xattrs --xattrs-include='*' --xattrs-exclude=security.selinux \
      --no-recursion --null --no-unquote --files-from=- 2>/dev/null | sed 's/ .*//'
    ;;
  delete)
    attach_for_writing
    # The names that rm prints show that it makes progress.
    inside xargs -0 -r rm -r -f -v --one-file-system --
    ;;
  write)
    attach_for_writing
    # Owners, modes and times that the storage refuses are found by the next listing.
    {
      inside tar --extract --file=- --blocking-factor=128 --read-full-records --numeric-owner --same-owner --same-permissions \
        --acls --xattrs --xattrs-include='*' --warning=no-timestamp 2>&1
      echo "exit $?"
    } | awk '
      /^exit [0-9]+$/ { status = $2; next }
      /^tar: [a-z_]*acl[a-z_]*: |^tar: POSIX ACL support/ { acls = "acls "; next }
      /^tar: [a-z]*xattr[a-z]*: |^tar: XATTR support/ { attributes = "attributes "; next }
      /: Cannot (change ownership to uid [0-9]+, gid [0-9]+|change mode to [-a-zA-Z]+|utime): [^:]*$/ { refused = 1; next }
      /^tar: Exiting with failure/ { next }
      { last = $0 }
      /^tar: / { exit }
      END {
        if (status == "0" && last !~ /^tar: / || status == "2" && last == "" && (refused || acls attributes != "")) print acls attributes "end"
        else { print last > "/dev/stderr"; exit 1 }
      }'
    ;;
  place)
    # A hard link never replaces anything. On storage where mv checks before it renames, a directory can only replace an empty one.
    attach_for_writing
    inside xargs -0 -r sh -c 'for name; do
      staged=$0/$name
      if [ -d "$staged" ] && [ ! -h "$staged" ]; then mv -n -T -- "$staged" "$name" && [ ! -d "$staged" ]; else ln -P -T -- "$staged" "$name"; fi &&
        echo placed || echo refused
    done' "$1"
    ;;
  sweep)
    attach_for_writing
    inside find . -maxdepth 1 -name "$1*" -exec rm -r -f -v --one-file-system -- {} +
    ;;
  delete-unchanged)
    attach_for_writing
    inside xargs -0 -r sh -c 'exec find "$@" -maxdepth 0 \( -type d -empty -o ! -type d ! -newerct "$0" \) -delete -print' "$1"
    ;;
  patch)
    attach ""
    has_nosymfollow || fail 94 nosymfollow
    inside sh -c "$patch"
    ;;
  sync)
    attach ""
    inside sync -f .
    ;;
  device-size)
    require blockdev dd head lsblk sha256sum split
    [ -b "$path" ] || fail 96
    blockdev --getsize64 "$path"
    ;;
  device-hashes)
    hold_device
    be_nice
    hash_pieces
    ;;
  device-ranges)
    hold_device
    be_nice
    name=$path
    read_ranges
    ;;
  device-patch)
    hold_device
    mounted=$(lsblk --noheadings --raw --output MOUNTPOINT "$path") || exit
    [ -z "$mounted" ] || fail 97 "$mounted"
    sh -c "$patch" sh "$path" && dd if=/dev/null of="$path" conv=nocreat,notrunc,fsync status=none
    ;;
  *) exit 2 ;;
esac
