# shellcheck shell=sh disable=SC2016,SC2086 # Quoted programs are expanded by the shell that runs them; lists are split into words.
# Prints how the cluster does, as kubectl on this host of its control plane sees it, one fact on each line. It changes nothing.
# Appended to kubectl.sh. Argument: QUESTION, a DNS question for TCP, in the octal escapes of printf.
question=$1

get() { local_kubectl get "$@"; }

get nodes --output='jsonpath={range .items[*]}node {.metadata.name} {.status.nodeInfo.kubeletVersion} {.status.conditions[?(@.type=="Ready")].status}{"\n"}cordoned {.metadata.name} {.spec.unschedulable}{"\n"}{end}' || exit
get pods --namespace=kube-system --output='jsonpath={range .items[*]}pod {.metadata.name} {.status.phase} {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}' || exit
servers=$(get services --namespace=kube-system --selector=k8s-app=kube-dns --output='jsonpath={.items[*].spec.clusterIP}') || exit
for server in $servers; do
  # The length, and the header with the number of answers.
  answer=$(timeout 10 bash --norc -c 'exec 3<>"/dev/tcp/$1/53" && printf "$2" >&3 && head -c 14 <&3 | od -An -v -tu1' dns "$server" "$question" 2>/dev/null)
  echo dns "$server" $answer
done
echo end
