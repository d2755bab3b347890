# shellcheck shell=sh
# Works in the network namespace of a drill's Pod. Arguments: "start" CONTAINER_ID; "connect" CONTAINER_ID ADDRESS PORT EXCHANGE.
set -eu
PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

refuse() {
  echo "$1" >&2
  exit 1
}

# Changes to the /proc directory of a process of the container. That stays the same process even if its ID is used again.
find_process() {
  [ ${#1} = 64 ] || refuse 'the container has no ID'
  nodes=$(readlink /proc/1/ns/net /proc/self/ns/net)
  # shellcheck disable=SC2013 # These paths have no spaces.
  for file in $(grep -lF -- "$1" /proc/[0-9]*/cgroup 2>/dev/null); do
    if cd "${file%/cgroup}" 2>/dev/null && grep -qF -- "$1" cgroup && network=$(readlink ns/net); then
      # The network of the node must never be switched off. CRI-O keeps a process of each container in it.
      case $nodes in *"$network"*) ;; *) return ;; esac
    fi
  done
  refuse 'no process of the container has a network of its own'
}

# Runs a program of the node, which the image of a Job may lack, in the network of the Pod.
in_pod() {
  nsenter --net=ns/net --mount=/proc/1/ns/mnt -- "$@"
}

interfaces() {
  sed -n 's/^ *\([^ :]*\):.*/\1/p' net/dev | grep -vx lo || :
}

find_process "$2"
case $1 in
  start)
    for name in $(interfaces); do in_pod ip link set dev "$name" down; done
    # The proof asks the kernel, and not the program that made the change.
    grep -q '^ *lo:' net/dev || refuse 'the interfaces cannot be read'
    for name in $(interfaces); do
      flags=$(cat "root/sys/class/net/$name/flags")
      [ $((flags & 1)) = 0 ] || refuse "$name is still up"
    done
    routes=$(sed 1d net/route && if [ -e net/ipv6_route ]; then sed '/ lo$/d' net/ipv6_route; fi)
    [ -z "$routes" ] || refuse 'a route remains'
    # The first process of a container ignores the signal until it has a handler.
    tries=0
    while [ $((tries += 1)) -le 100 ]; do
      [ -e ns/net ] || exit 0
      kill -TERM "${PWD#/proc/}" || :
      sleep 0.1
    done
    refuse 'the first init container does not end'
    ;;
  connect)
    # shellcheck disable=SC2016 # bash expands these.
    in_pod timeout 20 bash -c \
      '{ exec 3<>"/dev/tcp/$0/$1" || exec 3<>"/dev/tcp/127.0.0.1/$1"; } && { [ -z "$2" ] || { cat >&3 && head -c 12 <&3; }; }' "$3" "$4" "$5"
    ;;
  *) exit 2 ;;
esac
