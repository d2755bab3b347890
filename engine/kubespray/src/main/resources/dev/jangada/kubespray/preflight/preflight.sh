# shellcheck shell=sh
# Prints what an install of Kubernetes must know of this host, one fact on each line. It changes nothing.
# Arguments: NAME, the host's name in the inventory; ADDRESS, its address in the cluster, or an empty word.
name=$1
address=$2
set -f
PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin:/opt/bin
LC_ALL=C
export PATH LC_ALL

release=/etc/os-release
[ -r "$release" ] || release=/usr/lib/os-release
sed -n -e 's/^ID=/system /p' -e 's/^VERSION_ID=/version /p' "$release" | tr -d "\"'"
echo "processors $(getconf _NPROCESSORS_ONLN)"
sed -n 's/^SwapTotal: *\([0-9]*\) kB/swap \1/p' /proc/meminfo
echo "cgroups $(stat -fc %T /sys/fs/cgroup/)"
for python in python3 /usr/libexec/platform-python; do
  command -v "$python" >/dev/null || continue
  "$python" -c 'import sys; print("python %d.%d" % sys.version_info[:2])' && break
done

ip -o addr show | awk '{print "address", $2, $4, / dynamic /? "dynamic" : "fixed"}'
ip -o link show | awk '{device = $2; sub(/[:@].*/, "", device); for (i = 3; i < NF; i++) if ($i == "mtu") print "mtu", device, $(i + 1)}'
ss -Hlntp | awk '{port = $4; sub(/.*:/, "", port); program = $6; sub(/^users:\(\("/, "", program); sub(/".*/, "", program); print "port", port, program}'

sed -n 's/^nameserver[[:space:]]*\([^[:space:]]*\).*/nameserver \1/p' /etc/resolv.conf
sed -n 's/^nameserver[[:space:]]*\([^[:space:]]*\).*/uplink \1/p' /run/systemd/resolve/resolv.conf 2>/dev/null
own=$(uname -n)
timeout 5 getent ahosts "$own" >/dev/null || echo "unresolved $own"
# These resolve whatever name the host has.
! grep -Eqs '^hosts:.*(myhostname|resolve)|^nameserver[[:space:]]+127\.0\.0\.53' /etc/nsswitch.conf /etc/resolv.conf || echo "myhostname yes"
timeout 5 getent ahosts "$name" | awk '!seen[$1]++ {print "forward", $1}'
[ -z "$address" ] || timeout 5 getent hosts "$address" | awk '{print "reverse", $2}'
# Only the names of the variables: their values can have passwords.
sed -n 's/^\(export  *\)\{0,1\}\([A-Za-z]*_[Pp][Rr][Oo][Xx][Yy]\)=..*/proxy \2/p' /etc/environment 2>/dev/null

for path in /etc/kubernetes/kubelet.conf /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/etcd.yaml \
  /var/lib/kubelet/config.yaml /var/lib/etcd/member /etc/etcd.env; do
  [ ! -e "$path" ] || echo "remains $path"
done
echo end
