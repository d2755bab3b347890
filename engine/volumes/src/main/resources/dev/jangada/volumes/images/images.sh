# shellcheck shell=sh
# Reads and imports the images of a node's containerd. Runs as root.
#   list          prints the directory of the content store, and then the kubelet's images
#   read STORE    for each blob on standard input, prints its size in a line and its content, or "-"
#   fetch IMAGE   downloads it into a containerd namespace that the kubelet does not use, and prints it
#   release       deletes those downloads
#   space STORE   prints the size of its file system and the free space, in KiB
#   import [PLATFORM]   imports the archive on standard input, which has only that platform, by default the node's
set -eu
PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/opt/bin:/var/lib/rancher/rke2/bin
export CONTAINERD_SUPPRESS_DEPRECATION_WARNINGS=1
CONTAINERD_ADDRESS=/run/k3s/containerd/containerd.sock k0s=''
hosts=$(echo /var/lib/rancher/*/agent/etc/containerd/certs.d)
[ -S "$CONTAINERD_ADDRESS" ] || CONTAINERD_ADDRESS=/run/k0s/containerd.sock hosts=/etc/k0s/containerd.d/certs.d k0s=k0s
[ -S "$CONTAINERD_ADDRESS" ] || CONTAINERD_ADDRESS=/run/containerd/containerd.sock hosts=/etc/containerd/certs.d k0s=''
export CONTAINERD_ADDRESS

client() {
  # A Job has its own programs in the place of the node's.
  if [ "$(readlink /proc/self/ns/mnt)" = "$(readlink /proc/1/ns/mnt)" ]; then
    ${in_place:-} ${k0s:+k0s} ctr --namespace "$@"
  else
    ${in_place:-} nsenter --target=1 --mount -- ${k0s:+k0s} ctr --namespace "$@"
  fi
}

release() {
  for lease in $(client jangada leases list --quiet); do client jangada leases remove --sync "$lease" >/dev/null; done
  for name in $(client jangada images list --quiet); do client jangada images remove --sync "$name" >/dev/null; done
}

case $1 in
  list)
    store=$(client k8s.io plugins list --detailed id==content)
    echo "$store" | sed -n 's/^[[:space:]]*root[[:space:]]*//p'
    # A killed run may have left some.
    release
    client k8s.io images list
    ;;
  read)
    cd -- "$2/blobs/sha256"
    while read -r blob; do
      # An open file stays readable if containerd deletes it.
      if [ -f "$blob" ] && command exec 3<"$blob"; then
        stat -L -c %s /proc/self/fd/3
        cat <&3
      else
        echo -
      fi
    done
    ;;
  fetch)
    in_place='exec' client jangada content fetch --hosts-dir "$hosts" "$2" >/dev/null &
    download=$! seconds=0 before=''
    trap 'kill "$download"; wait; release; exit 1' HUP PIPE TERM
    while kill -0 "$download" 2>/dev/null; do
      sleep 1
      # This ends the download if nobody waits for it any more.
      echo || kill $$
      [ $((seconds += 1)) -ge 60 ] || continue
      now=$(client jangada content list --quiet; client jangada content active | awk '{print $1, $2}')
      [ "$now" != "$before" ] || { echo "timeout: the registry has sent nothing for a minute" >&2; kill $$; }
      seconds=0 before=$now
    done
    wait "$download"
    client jangada images list "name==\"$2\""
    ;;
  release) release ;;
  space) stat -f -c '%b %a %S' -- "$2" | awk '{printf "%.0f %.0f\n", $1 * $3 / 1024, $2 * $3 / 1024}' ;;
  import) client k8s.io images import --platform "${2:-linux/$(uname -m)}" - >/dev/null ;;
esac
