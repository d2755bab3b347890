apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery:
  bootstrapToken:
    apiServerEndpoint: ${endpoint}:6443
    token: "${token}"
    # The token signs the CA certificate, and only this cluster's hosts are in the network.
    unsafeSkipCAVerification: true
nodeRegistration:
  imagePullPolicy: Never
  taints: ${taints}
  ignorePreflightErrors: [SystemVerification, FileExisting-iptables]
# Workers get the file up to here.
controlPlane:
  certificateKey: "${certificateKey}"
  localAPIEndpoint:
    advertiseAddress: ${address}
