apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
bootstrapTokens:
  - token: "${token}"
certificateKey: "${certificateKey}"
localAPIEndpoint:
  advertiseAddress: ${address}
nodeRegistration:
  imagePullPolicy: Never
  taints: ${taints}
  ignorePreflightErrors: [SystemVerification, FileExisting-iptables]
# Pods have no network in the lab.
skipPhases: [addon/coredns, addon/kube-proxy]
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: ${kubernetes}
controlPlaneEndpoint: ${endpoint}:6443
etcd:
  local:
    imageTag: ${etcd}-0
    # All hosts share the processors of one machine.
    extraArgs:
      - {name: heartbeat-interval, value: "250"}
      - {name: election-timeout, value: "2500"}
---
# A lab host is a container, which controls neither the kernel nor the machine's disk.
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: cgroupfs
failCgroupV1: false
failSwapOn: false
cgroupsPerQOS: false
# kubeadm drops an empty list, and kubelet then uses its default.
enforceNodeAllocatable: [none]
localStorageCapacityIsolation: false
makeIPTablesUtilChains: false
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 50Mi}
featureGates: {KubeletInUserNamespace: true}
