# The lab's mirror has no nerdctl, network plugin, node-local DNS or DNS autoscaler.
image_command_tool: crictl
kube_network_plugin: cni
enable_nodelocaldns: false
enable_dns_autoscaler: false

# The hosts are containers: no kernel modules, no IPVS, no CAP_SYS_RESOURCE, and possibly cgroup v1.
kube_proxy_mode: iptables
kube_proxy_conntrack_max_per_core: 0
containerd_use_systemd_cgroup: false
containerd_disable_apparmor: true
containerd_extra_runtime_args: {restrict_oom_score_adj: true}
containerd_limit_open_file_num: 20000
containerd_base_runtime_spec_rlimit_nofile: 20000
kubelet_feature_gates: [KubeletInUserNamespace=true]
kubelet_config_extra_args_cgroupfs: {}
kubelet_config_extra_args:
  cgroupsPerQOS: false
  enforceNodeAllocatable: []
  localStorageCapacityIsolation: false

# The versions and checksums of the mirror's programs, which are not the upstream builds.
