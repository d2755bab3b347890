# shellcheck shell=sh disable=SC2015 # "A && B || C" means "unless both, C".
# Functions of the scripts that write files.

# Makes a directory for unfinished files in the current one, and prints its name. Deletes those that were left behind, because their process was
# killed or the host lost its power.
new_unfinished() {
  read -r boot </proc/sys/kernel/random/boot_id
  boot=${boot%%-*}
  for left in ./.jangada-*; do
    # If Jangada runs on this host itself, it has such directories too, with a lock.
    [ -d "$left" ] && [ ! -L "$left" ] && [ ! -e "$left/.writing" ] || continue
    id=${left#./.jangada-}
    process=${id#*-}
    { [ "${id%%-*}" = "$boot" ] && [ -e "/proc/${process%%-*}" ]; } || rm -rf -- "$left" 2>/dev/null || :
  done
  mktemp -d "./.jangada-$boot-$$-XXXXXXXX"
}

# Gives a new file the attributes that it had. Arguments: FILE MODE USER GROUP UID GID TIME. Empty: as usual for new files.
set_attributes() {
  # A name can have another number here, or none.
  if [ -n "$3" ]; then
    chown -h -- "$3" "$1" 2>/dev/null || chown -h -- "$5" "$1"
    chgrp -h -- "$4" "$1" 2>/dev/null || chgrp -h -- "$6" "$1"
  fi
  # After the owner, whose change removes set-user-ID.
  [ -z "$2" ] || chmod -- "$2" "$1"
  [ -z "$7" ] || touch -h -d "$7" -- "$1"
}

# SELinux labels depend on the path, but a file keeps its label when it is renamed. Arguments: those of restorecon.
relabel() {
  ! selinuxenabled 2>/dev/null || restorecon "$@" || :
}
