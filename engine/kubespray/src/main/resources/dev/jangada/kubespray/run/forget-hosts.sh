# shellcheck shell=sh
# The steps of forget-hosts.yml; appended to kubectl.sh. Each can be repeated. Addresses are written as in URLs.
# Arguments: the name of a function below, then its own.
set -eu

pattern() { printf '%s\n' "$1" | sed 's/[].[]/\\&/g'; }

# A host that only refuses SSH is not lost.
require_down() { # NODE…
  for node; do
    ready=$(local_kubectl get node "$node" --ignore-not-found --output='jsonpath={.status.conditions[?(@.type=="Ready")].status}')
    if [ "$ready" = True ]; then
      echo "Node $node is still Ready. Repair SSH access to it, or power it off and wait a minute." >&2
      exit 1
    fi
  done
}

remove_members() { # ADDRESS…
  ports=2379
  [ ! -e /etc/etcd-events.env ] || ports="$ports 2383"
  for port in $ports; do
    members=$(etcdctl.sh --endpoints="https://127.0.0.1:$port" member list)
    for address; do
      for id in $(echo "$members" | awk -F', ' -v peer="//$address:" 'index($4, peer) {print $1}'); do
        # With a member lost, one slow disk delays the answer, and the default timeout is 5 s.
        etcdctl.sh --endpoints="https://127.0.0.1:$port" --command-timeout=60s member remove "$id"
      done
    done
  done
}

update_kubeconfigs() { # NEW_ADDRESS OLD_ADDRESS…
  new=${api_host:-$1}
  shift
  for address; do
    old="server: https://$(pattern "$address"):"
    for file in /etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf /etc/kubernetes/kubelet.conf \
      /etc/kubernetes/controller-manager.conf /etc/kubernetes/scheduler.conf /root/.kube/config; do
      grep -qs "$old" "$file" || continue
      sed -i --follow-symlinks "s#$old#server: https://$new:#" "$file"
      echo "$file"
      case $file in
        */kubelet.conf) systemctl try-restart kubelet ;;
        */controller-manager.conf | */scheduler.conf)
          crictl ps --quiet --name "^kube-$(basename "$file" .conf)\$" | xargs -r crictl stop
          ;;
      esac
    done
  done
}

# kubeadm join connects to the addresses in cluster-info and kubeadm-config, and checks every etcd endpoint of the latter.
update_config_maps() { # NEW_ADDRESS OLD_ADDRESS…
  new=$1
  shift
  for map in kube-public/cluster-info kube-system/kubeadm-config kube-system/kube-proxy; do
    before=$(local_kubectl get configmap "${map#*/}" --namespace="${map%/*}" --ignore-not-found --output=json)
    after=$before
    for address; do
      old=$(pattern "$address")
      # In JSON, with the YAML of the ConfigMap in one string.
      quote='\(\\"\)\{0,1\}'
      after=$(printf '%s\n' "$after" | sed -e "s#server: https://$old:#server: https://$new:#g" \
        -e "s#\(controlPlaneEndpoint: $quote'\{0,1\}\)$old:#\1$new:#g" -e "s#\\\\n *- ${quote}https://$old:2379$quote##g")
    done
    [ "$after" != "$before" ] || continue
    printf '%s\n' "$after" | local_kubectl replace --filename=-
    [ "$map" != kube-system/kube-proxy ] || local_kubectl rollout restart daemonset kube-proxy --namespace=kube-system
  done
}

delete_nodes() { # NODE…
  local_kubectl delete node --ignore-not-found --wait=false "$@"
}

"$@"
