# shellcheck shell=sh
# Finds volumes on a node, and changes nothing. Arguments: "facts"; "paths" SYSTEM_DIRECTORIES PATH...; "mounts" TEXT;
# "mapped" POD_DIRECTORY PV; "contents" SECONDS NAMES HEADER [QUESTIONS PATH]...; "survey" PATH...; "all-mounts".
set -eu
PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

kubelet_arguments() {
  # A Job runs this in another mount namespace than the node's first process.
  mounts=$(readlink /proc/self/ns/mnt /proc/1/ns/mnt) || :
  grep -lx kubelet /proc/[0-9]*/comm 2>/dev/null | while read -r name; do
    # A container can name its process "kubelet" too.
    case $mounts in *"$(readlink "${name%/comm}/ns/mnt" || echo gone)"*) tr '\0' '\n' <"${name%/comm}/cmdline" || : ;; esac
  done
}

runtime_configuration() {
  cat /etc/containerd/config.toml /etc/crio/crio.conf.d/* /etc/crio/crio.conf /var/lib/rancher/*/agent/etc/containerd/config.toml || :
  timeout 10 containerd config dump || :
}

databases() {
  timeout 10 find . -xdev -maxdepth 6 -regextype posix-extended -regex ".*/($names)" -printf '%y %P\n' 2>/dev/null | head -n 20
  # SQLite files can have any name. Only those that were written lately are opened, and nothing of them is printed.
  timeout 5 find . -xdev -maxdepth 6 -type f -size +1 -cmin -1440 -printf '%s %P\n' 2>/dev/null | awk '$1 % 512 == 0' | head -n 200 |
    while read -r _ name; do
      ! dd if="./$name" bs=16 count=1 iflag=nofollow,nonblock status=none 2>/dev/null | grep -qa "^$header" || printf 's %s\n' "$name"
    done
}

case $1 in
  facts)
    echo "id $(cat /proc/sys/kernel/random/boot_id)"
    echo "id $(cat /etc/machine-id 2>/dev/null)"
    kubelet_arguments | sed -n -e 's/^--root-dir=/root /p' -e '/^--root-dir$/{n;s/^/root /p;}'
    runtime_configuration 2>/dev/null | sed -nE "s/^ *(sandbox_image|sandbox|pause_image) *= *[\"']([^\"']+)[\"'].*/pause \\2/p"
    ;;
  paths)
    others=$2
    shift 2
    for path; do
      directory='' device='' same=''
      [ ! -b "$path" ] || device=$(readlink -f -- "$path")
      [ ! -d "$path" ] || directory=$(readlink -f -- "$path")
      for other in $others; do
        # A Job sees its own programs in the place of /usr.
        # shellcheck disable=SC3013 # dash, bash and BusyBox have it.
        if [ "$directory" -ef "$other" ] || [ "$directory" -ef "/proc/1/root$other" ]; then same=${same:-$other}; fi
      done
      printf '%s\0' "$directory" "$device" "$same"
    done
    ;;
  mounts) cut -d' ' -f5 /proc/self/mountinfo | grep -F -- "$2" || : ;;
  contents)
    end=$(($(date +%s) + $2)) names=$3 header=$4
    shift 4
    while [ $# -gt 0 ]; do
      case $1 in *size*) timeout 10 du -sxk -- "$2" 2>/dev/null | cut -f1 | head -n 1 ;; esac
      printf '\0'
      case $1 in *database*) (cd -- "$2" && databases) || : ;; esac
      printf '\0'
      shift 2
      [ "$(date +%s)" -lt "$end" ] || break
    done
    ;;
  survey)
    shift
    for path; do
      real=$(readlink -m -- "$path")
      existing=$real
      while [ ! -e "$existing" ]; do existing=$(dirname -- "$existing"); done
      if [ ! -d "$existing" ]; then
        echo other
      elif [ "$existing" != "$real" ]; then
        echo missing
      elif ! file=$(cd -- "$real" && find . -path ./lost+found -prune -o ! -type d -printf x -quit); then
        echo other
      elif [ -z "$file" ]; then
        echo empty
      else
        echo in-use
      fi
      echo "$real"
      stat -c %m -- "$existing"
      stat -f -c '%a %S' -- "$existing"
    done
    ;;
  all-mounts)
    cut -d' ' -f3-5 /proc/self/mountinfo
    echo -
    # Processes end while this reads.
    { cat /proc/[0-9]*/mountinfo 2>/dev/null || :; } | cut -d' ' -f3-5 | sort -u
    ;;
  mapped)
    for link in "$2"/volumeDevices/*/"$3"; do
      [ -b "$link" ] || continue
      # The kubelet binds the device to a file with the UID of the Pod, and cannot release the disk while that is open.
      # A name in /dev has no such effect, and can soon be that of another disk.
      # shellcheck disable=SC2013,SC3013 # The table has no spaces. dash, bash and BusyBox have -ef.
      for bound in $(cut -d' ' -f5 /proc/self/mountinfo | grep "/volumeDevices/.*/${2##*/}\$"); do
        [ ! "$bound" -ef "$link" ] || link=$bound
      done
      readlink -f -- "$link"
    done
    ;;
esac
