# shellcheck shell=sh disable=SC2015 # "A && B || C" means "unless both, C".
# Prints what Kubespray's reset leaves on this host, a line "SORT ITEM" for each thing. With such lines as further arguments it removes these
# things instead, if they are still there.
# Arguments: DNS_SERVERS, the cluster's DNS addresses separated by spaces; DNS_DOMAIN; then the lines.
# sudo may leave out /usr/local, where an administrator can have programs that are still in use.
PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin
LC_ALL=C
export PATH LC_ALL
servers=$1 domain=$2
shift 2
resolver=/etc/resolv.conf
marker='^# Ansible entries'

files() { # SORT FILE…
  sort=$1
  shift
  for file; do
    if [ -e "$file" ] || [ -L "$file" ]; then echo "$sort $file"; fi
  done
}

uses_cluster_dns() { # FILE
  awk -v servers=" $servers " '$1 == "nameserver" && index(servers, " " $2 " ") {found = 1} END {exit !found}' "$1" 2>/dev/null
}

# Ansible keeps a copy before each change. The newest one without Kubespray's block is the administrator's file.
original_resolver() {
  newest=
  for copy in "$resolver".[0-9]*~; do
    [ -f "$copy" ] && ! grep -q "$marker" "$copy" || continue
    # The names end with the time.
    newest=$(printf '%s\n' "$newest" "$copy" | awk -F. 'NF {print $NF, $0}' | sort | tail -n 1 | cut -d' ' -f2-)
  done
  echo "$newest"
}

# Keeps the other name servers, which may be newer than the copy. Kubespray has replaced the domain, search and options lines.
repair_resolver() {
  original=$(original_resolver)
  target=$(readlink -f "$resolver")
  text=$(awk -v servers=" $servers " -v domain="$domain" -v restored="$original" '
    /^# Ansible entries/ {inside = /BEGIN/; next}
    $1 == "nameserver" && index(servers, " " $2 " ") {next}
    inside && $1 == "search" && restored == "" {
      line = ""
      for (i = 2; i <= NF; i++) if ($i != "svc." domain && $i != "default.svc." domain) line = line " " $i
      if (line != "") print "search" line
      next
    }
    !inside || $1 == "nameserver"' "$target") || return
  if [ -n "$original" ]; then
    keys='domain|search|options'
    echo "$text" | grep -q '^nameserver' || keys="$keys|nameserver"
    text=$(printf '%s\n' "$text" && grep -E "^($keys)[[:space:]]" "$original")
  fi
  # A mount point, as in containers, cannot be replaced by renaming.
  { cp -p "$target" "$target.jangada" && printf '%s\n' "$text" >"$target.jangada" && mv "$target.jangada" "$target"; } 2>/dev/null ||
    { rm -f "$target.jangada" && printf '%s\n' "$text" >"$target"; }
  # NetworkManager may write only a file with the label of this path.
  ! selinuxenabled 2>/dev/null || restorecon -- "$target" || :
}

remove_rules() { # iptables or ip6tables
  rules=$("$1-save") && printf '%s\n' "$rules" | grep -v -E '^(:|-A )(KUBE-|cali-)| -[jg] (KUBE-|cali-)' | "$1-restore"
}

list() {
  if grep -qs "$marker" "$resolver" && { uses_cluster_dns "$resolver" || grep -qF "svc.$domain" "$resolver"; }; then
    echo "resolver $resolver"
  fi
  # The reset deletes its configuration, but does not restart it.
  ! uses_cluster_dns /run/systemd/resolve/resolv.conf || echo 'resolver systemd-resolved'
  files programs /usr/local/bin/etcdutl /usr/local/bin/etcd-events /usr/local/bin/etcd-scripts /usr/local/bin/kubernetes-scripts
  files downloads /tmp/releases
  # Docker, or an administrator, may still use them.
  command -v containerd >/dev/null || command -v docker >/dev/null ||
    files configuration /etc/containerd /etc/systemd/system/containerd.service.d /opt/containerd
  command -v haproxy >/dev/null || files configuration /etc/haproxy
  files configuration /etc/etcd-events.env /etc/ssl/etcd /etc/systemd/logind.conf.d/99-kubelet.conf /root/kube-manifests \
    /var/lib/jangada/recovery /etc/systemd/system/etcd.service.[0-9]*~ /etc/systemd/system/kubelet.service.[0-9]*~
  grep -ls "$marker" "$resolver".[0-9]*~ | sed 's/^/configuration /'
  [ -e /etc/systemd/system/k8s-certs-renew.timer ] || files units /etc/systemd/system/*.wants/k8s-certs-renew.timer
  [ "$(readlink /etc/systemd/system/swap.target)" != /dev/null ] || echo 'masks /etc/systemd/system/swap.target'
  # Links to certificates that the reset has deleted.
  find /etc/ssl/certs -xtype l \( -lname '*etcd-ca*' -o -lname '*kube-ca*' \) 2>/dev/null | sed 's/^/certificates /'
  for anchors in /usr/local/share/ca-certificates /etc/pki/ca-trust/source/anchors /etc/pki/trust/anchors; do
    files certificates "$anchors/jangada-mirror.crt"
  done
  for device in /sys/class/net/*; do
    case ${device##*/} in
      cali* | vxlan.calico | flannel.1 | cni0 | cilium_* | kube-ipvs0 | nodelocaldns | kube-bridge) echo "network ${device##*/}" ;;
    esac
  done
  for tables in iptables ip6tables; do
    ! "$tables-save" 2>/dev/null | grep -q -E '^:(KUBE-|cali-)' || echo "rules $tables"
  done
  # By their descriptions: packages make users with the same names.
  awk -F: '$1 == "etcd" && $5 == "Etcd user" || $1 == "kube" && $5 == "Kubernetes user" {print "users", $1}' /etc/passwd
  ! grep -qs '^kube-cert:' /etc/group || echo 'groups kube-cert'
  files data /var/backups/etcd-* /tmp/snapshot.db
  grep -ls '^net.ipv4.ip_local_reserved_ports *= *30000-32767' /etc/sysctl.conf | sed 's/^/kernel-settings /'
  original_resolver | sed -n 's/^./original &/p'
}

if [ $# = 0 ]; then
  list
  exit 0
fi
list | while IFS= read -r line; do
  for shown; do
    [ "$line" = "$shown" ] || continue
    item=${line#* }
    case $line in
      'resolver systemd-resolved') systemctl try-restart systemd-resolved ;;
      'resolver '*) repair_resolver ;;
      'users '*) userdel "$item" ;;
      'groups '*) groupdel "$item" ;;
      'network '*) ip link delete dev "$item" ;;
      'rules '*) remove_rules "$item" ;;
      'programs '* | 'downloads '* | 'configuration '* | 'certificates '* | 'units '* | 'masks '*) rm -rf -- "$item" ;;
    esac </dev/null
  done
done
case "$*" in *'certificates '*) { update-ca-certificates --fresh || update-ca-trust; } >/dev/null 2>&1 ;; esac
case "$*" in *'units '* | *'masks '*) systemctl daemon-reload && systemctl reset-failed 'k8s-certs-renew.*' ;; esac
# What is still there could not be removed.
list
exit 0
