# A release that is newer than the tables, without a version of Kubernetes.
# release: 2.40.0
# expected: warning newer-release
# expected: error unknown-default-kubernetes
all:
  vars:
    upstream_dns_servers: [10.0.0.1]
    auto_renew_certificates: true
    etcd_backup_retention_count: 5
  hosts:
    node1: {ansible_host: 10.0.0.11, ip: 10.0.0.11, access_ip: 10.0.0.11, etcd_member_name: etcd1}
    node2: {ansible_host: 10.0.0.12, ip: 10.0.0.12, access_ip: 10.0.0.12, etcd_member_name: etcd2}
    node3: {ansible_host: 10.0.0.13, ip: 10.0.0.13, access_ip: 10.0.0.13, etcd_member_name: etcd3}
    node4: {ansible_host: 10.0.0.14, ip: 10.0.0.14, access_ip: 10.0.0.14}
    node5: {ansible_host: 10.0.0.15, ip: 10.0.0.15, access_ip: 10.0.0.15}
    node6: {ansible_host: 10.0.0.16, ip: 10.0.0.16, access_ip: 10.0.0.16}
  children:
    kube_control_plane: {hosts: {node1: {}, node2: {}, node3: {}}}
    etcd: {hosts: {node1: {}, node2: {}, node3: {}}}
    kube_node: {hosts: {node4: {}, node5: {}, node6: {}}}
    k8s_cluster: {children: {kube_control_plane: {}, kube_node: {}}}
