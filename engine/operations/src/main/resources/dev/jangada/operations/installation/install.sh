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
  # Only files, so that no directory of the host changes.
  (cd "hosts/$host" && find . -type f -print0 | tar --null -T - -cf -) | on "$host" tar -C / --no-same-owner -xf -
  on "$host" systemctl enable kubelet </dev/null
  if [ "$host" = "$first" ]; then
    # The recovery brings back DNS, kube-proxy and the network plugin.
    on "$host" kubeadm init --config=$config --skip-phases=addon --upload-certs --skip-token-print --skip-certificate-key-print "$@" </dev/null
  else
    on "$first" kubectl --kubeconfig=/etc/kubernetes/admin.conf get configmap/cluster-info --namespace=kube-public \
      '--output=jsonpath={.data.kubeconfig}' </dev/null | on "$host" tee $discovery >/dev/null
    on "$host" kubeadm join --config=$config "$@" </dev/null
  fi
  on "$host" rm -f $config $discovery </dev/null
}

# shellcheck disable=SC2043 # There may be only one host.
for each in @HOSTS@; do install_host "$each" "$@"; done
echo
echo @DONE@
exit "$failed"
