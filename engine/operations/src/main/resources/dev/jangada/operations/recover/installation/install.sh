#!/bin/sh
# @HEADER@
set -eu
cd -- "$(dirname -- "$0")"
first=@FIRST@
config=/etc/kubernetes/kubeadm-installation.yaml
discovery=@DISCOVERY@
failed=0

# Runs a command as root on a host.
on() {
  target=$1
  shift
  case $target in
    @LOGINS@) ;;
  esac
}

# Copies a directory to a host. Only files, so that no directory of the host changes.
send() {
  (cd "$1" && find . -type f -print0 | tar --null -T - -cf -) | on "$2" tar -C / --no-same-owner -xf -
}

# Imports the images of the control plane, except those whose names a host has. kubeadm pulls what is still missing.
import_images() {
  [ -f "images/$1.txt" ] && present=$(on "$1" ctr --namespace=k8s.io images list --quiet </dev/null) || return 0
  while read -r archive name platform; do
    echo "$present" | grep -qxF -- "$name" || on "$1" ctr --namespace=k8s.io images import "--platform=$platform" - <"images/$archive" >/dev/null || :
  done <"images/$1.txt"
}

install_host() {
  host=$1
  shift
  status=0
  on "$host" test -e /etc/kubernetes/kubelet.conf </dev/null || status=$?
  if [ "$status" = 0 ]; then
    echo "$host" @SKIPPED@
    return
  elif [ "$status" != 1 ]; then
    echo "$host" @UNREACHABLE@ >&2
    [ "$host" != "$first" ] || exit 1
    failed=1
    return
  fi
  echo "== $host"
  send "hosts/$host" "$host"
  import_images "$host"
  on "$host" systemctl enable kubelet </dev/null
  if [ "$host" = "$first" ]; then
    # The recovery brings back DNS, kube-proxy and the network plugin.
    on "$host" kubeadm init --config=$config --skip-phases=addon --upload-certs --skip-token-print --skip-certificate-key-print "$@" </dev/null
  else
    on "$first" kubectl --kubeconfig=/etc/kubernetes/admin.conf get configmap/cluster-info --namespace=kube-public \
      '--output=jsonpath={.data.kubeconfig}' </dev/null | grep '^    [a-z]' | on "$host" tee -a $discovery >/dev/null
    on "$host" kubeadm join --config=$config "$@" </dev/null
  fi
  on "$host" rm -f $config $discovery </dev/null
}

# A host may get other static Pods first, such as a load balancer. kubeadm accepts no name beside "all".
case " $* " in
  *' --ignore-preflight-errors'[=\ ][Aa][Ll][Ll]' '*) ;;
  *)
    set -- "$@" --ignore-preflight-errors=DirAvailable--etc-kubernetes-manifests
    # kubeadm also pulls images that the old cluster may not have used, such as that of kube-proxy.
    [ ! -d images ] || set -- "$@" --ignore-preflight-errors=ImagePull
    ;;
esac

# shellcheck disable=SC2043 # There may be only one host.
for each in @HOSTS@; do install_host "$each" "$@"; done
# Last, because it restarts the Pod that has the address of the API servers.
if [ -d after-init ] && on "$first" grep -rq super-admin.conf /etc/kubernetes/manifests </dev/null; then
  send after-init "$first"
fi
echo
echo @DONE@
exit "$failed"
