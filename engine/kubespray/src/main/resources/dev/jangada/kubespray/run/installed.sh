# shellcheck shell=sh
# Prints what Kubespray has installed on this host: the files that are there, versions, hashes of the CAs of the cluster, whether etcd runs and
# which members it lists, the addresses that the components use, an unfinished recovery of etcd, and who has run Kubespray last.
# It changes nothing. A kubelet that is a script is not asked for its version: it would start a container.
# Arguments: ETCD_DATA, the data directory of etcd unless its configuration names one; then the files.
PATH=$PATH:/usr/local/bin:/opt/bin
data=$1
shift
for file; do
  [ ! -e "$file" ] || echo "$file"
done
kubernetes=/etc/kubernetes
# Other containers of the pod have other versions.
sed -n -e 's/^[ -]*image: .*kube-apiserver[^:]*:v\{0,1\}\([0-9.]*\).*/kubernetes \1/p' \
  -e 's/^[ -]*image: .*hyperkube[^:]*:v\{0,1\}\([0-9.]*\).*/kubernetes \1/p' $kubernetes/manifests/kube-apiserver.yaml 2>/dev/null
if [ -e $kubernetes/kubelet.conf ]; then
  kubelet=$(command -v kubelet)
  [ "$(head -c 4 "$kubelet" 2>/dev/null | tail -c 3)" != ELF ] ||
    timeout 10 "$kubelet" --version | sed -n 's/^Kubernetes v\([0-9.]*\).*/kubernetes \1/p'
  ca=$(sed -n 's/^ *certificate-authority-data: *//p' $kubernetes/kubelet.conf | head -n 1)
  [ -z "$ca" ] || echo "ca $(echo "$ca" | sha256sum | cut -c 1-16)"
fi
# Kubespray writes: # Environment file for etcd 3.6.10
sed -n -e '1s/^#.* etcd v\{0,1\}/etcd /p' -e 's/^ETCD_INITIAL_ADVERTISE_PEER_URLS=[a-z]*:..\[\{0,1\}\([0-9a-fA-F.:]*\)\]\{0,1\}:[0-9]*$/member \1/p' \
  /etc/etcd.env 2>/dev/null
sed -n 's/^[ -]*image: .*:v\{0,1\}\([0-9.]*\).*/etcd \1/p' $kubernetes/manifests/etcd.yaml 2>/dev/null
ca=$({
  sed -n 's/^ETCD_TRUSTED_CA_FILE="\{0,1\}\([^"]*\).*/\1/p' /etc/etcd.env
  sed -n 's/^[ -]*--etcd-cafile=\([^" ]*\).*/\1/p' $kubernetes/manifests/kube-apiserver.yaml
} 2>/dev/null | head -n 1)
[ ! -s "$ca" ] || echo "etcd-ca $(sed -n '/BEGIN/,/END/p' "$ca" | tr -d '[:space:]' | sha256sum | cut -c 1-16)"
flag() { sed -n "s/^[ \"'-]*--$2=\([^\"' ]*\).*/\1/p" "$kubernetes/manifests/$1.yaml" 2>/dev/null; }
configured=$({
  sed -n 's/^ETCD_DATA_DIR="\{0,1\}\([^"]*\).*/\1/p' /etc/etcd.env
  flag etcd data-dir
} 2>/dev/null | head -n 1)
data=${configured:-$data}
# etcd locks its database. Its process name would also match the etcd for events, and any etcd in a pod.
[ ! -f "$data/member/snap/db" ] || flock --shared --nonblock --conflict-exit-code 75 "$data/member/snap/db" true
if [ $? = 75 ]; then
  echo 'runs etcd'
  timeout 20 etcdctl.sh member list 2>/dev/null | sed 's/^/etcd-member /'
  timeout 20 etcdctl.sh endpoint health --cluster 2>&1 | sed -n 's/^\([^ ]*\) is healthy.*/etcd-healthy \1/p'
fi
flag etcd initial-advertise-peer-urls | sed 's/^/member /'
flag kube-apiserver advertise-address | sed 's/^/api-server /'
flag kube-apiserver etcd-servers | tr , '\n' | sed 's/^/etcd-server /'
sed -n 's/^ *server: */admin-server /p' $kubernetes/admin.conf 2>/dev/null
sed -n 's/.*--node-ip=\([0-9a-fA-F.:]*\).*/node-ip \1/p' $kubernetes/kubelet.env 2>/dev/null
# The local load balancer has its configuration in the last volume of its pod.
for proxy in nginx-proxy.yml/nginx.conf haproxy.yml/haproxy.cfg; do
  directory=$(sed -n 's/^ *path: *//p' "$kubernetes/manifests/${proxy%/*}" 2>/dev/null | tail -n 1)
  [ -z "$directory" ] || sed -n 's/^ *server \([^ ]* \)\{0,1\}\([^ ]*:[0-9][0-9]*\)[; ].*/upstream \2/p' "$directory/${proxy#*/}" 2>/dev/null
done
[ ! -L /etc/sysctl.d/99-sysctl.conf ] || echo 'links sysctl'
[ ! -e "$data/member" ] || echo "data $data"
recovery=/var/lib/jangada/recovery/active
[ ! -s $recovery ] || echo "recovery $(head -c 500 $recovery | head -n 1)"
# hold.sh writes it.
run=/run/jangada-cluster
[ ! -s $run ] || echo "run $(head -n 1 $run)"
exit 0
