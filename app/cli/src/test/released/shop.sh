# shellcheck shell=bash
# For make-week and make-move, whose arguments it reads: prepares a home in /srv/released with access to the lab's cluster "shop".
set -euo pipefail
# Backups and keys record the name of this machine.
[ "$(hostname)" = workstation ] || exec unshare --uts sh -c 'hostname workstation && exec "$@"' sh "$0" "$@"
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
jangada=$(readlink -f "$1") target=$(readlink -m "$2") hosts=$(readlink -f "$3")
kubectl=$("$here/../../../../../lab/parts" kubectl | cut -d' ' -f2)
restic=$("$here/../../../../../lab/parts" restic | cut -d' ' -f2)
work=/srv/released
if [ -e "$work" ] || [ -e "$target" ]; then
  echo "${0##*/}: $work and $target must not exist" >&2
  exit 1
fi
mkdir -p "$work"/{answers,truth,private,.ssh,config/jangada/clusters/shop}
cd "$work"
export HOME=$work XDG_CONFIG_HOME=$work/config XDG_STATE_HOME=$work/state XDG_CACHE_HOME=$work/private/cache LC_ALL=C.UTF-8
unset KUBECONFIG SSH_AUTH_SOCK "${!AWS_@}" {HTTP,HTTPS,NO}_PROXY {http,https,no}_proxy

on() { ssh -n -F "$hosts/ssh_config" node1 "$@"; }
ssh_option() { ssh -T -G -F "$hosts/ssh_config" node1 | sed -n "s/^$1 //p" | head -n 1; }
k() { "$kubectl" --kubeconfig private/admin.conf --cache-dir private/kubectl "$@"; }
in_pod() { k -n shop exec "$1-0" -- sh -ec "$2"; }
# Runs Jangada, which must exit with a code. Arguments: CODE WORD...
exits() {
  local code=0
  "$jangada" "${@:2}" || code=$?
  [ "$code" = "$1" ]
}
# Saves the JSON output of a command. Arguments: NAME WORD...
answer() {
  "$jangada" "${@:2}" -o json >"answers/$1.json" || [ -s "answers/$1.json" ]
  echo "$*" >>answers/commands
}
# Prints the IDs of the snapshots with a tag, oldest first.
tagged() {
  "$restic" -r repository -p config/jangada/shop.passphrase --no-lock --no-cache snapshots --tag "$1" --json | jq -r '.[].short_id'
}
# Saves the ConfigMaps and the files of a volume under the ID of the newest backup.
remember() {
  local id path
  id=$(tagged jangada | tail -n 1)
  echo "$id" >>truth/backups
  k get configmaps -A -l app=shop -o json |
    jq '[.items[] | {key: "\(.metadata.namespace)/\(.metadata.name)", value: .data}] | from_entries' >"truth/configmaps-$id.json"
  path=$(k get pv "$(k -n shop get pvc data-ledger-0 -o 'jsonpath={.spec.volumeName}')" -o 'jsonpath={.spec.hostPath.path}{.spec.local.path}')
  on "cd $path && find . -type f -exec sha256sum {} + | sort -k2" >"truth/volume-$id.txt"
}
# Arguments: NAME, whether it uses the network of its node
workload() {
  k -n shop apply -f - <<YAML
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: $1}
spec:
  selector: {matchLabels: {app: $1}}
  template:
    metadata: {labels: {app: $1}, annotations: {jangada.dev/drill-check: test -s /data/index}}
    spec:
      hostNetwork: $2
      terminationGracePeriodSeconds: 1
      containers: [{name: app, image: "lab.test/shell:1", volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}]
YAML
}
# Arguments: further options of "jangada setup"
protect() {
  "$jangada" setup --cluster shop --ssh-user "$(ssh_option user)" --ssh-key "$work/.ssh/id_ed25519" --no-schedule --yes "$@"
}
# Copies the home, without its credentials, into the new folder.
save() {
  # The locks directories hold only space that is reserved for a full disk.
  find . -path '*/locks/*' -type f -size +4k -delete
  rm -rf private .ssh
  find state -name '*.lock' -delete
  mkdir "$target"
  cp -a . "$target/"
  chmod -R u+rwX,go+rX "$target"
  du -sh "$target"
}

install -m 600 "$hosts/inventory/artifacts/admin.conf" private/
install -m 600 "$(ssh_option identityfile)" .ssh/id_ed25519
install -m 600 "$(ssh_option userknownhostsfile)" .ssh/known_hosts
printf 'Host node1\n  HostName %s\n' "$(ssh_option hostname)" >.ssh/config
cat >config/jangada/clusters/shop/jangada.yaml <<YAML
cluster:
  name: shop
  kubeconfig: $work/private/admin.conf
drill: false
retention:
  keepLast: 10
YAML
