# Removes what a cluster still knows of control plane nodes and etcd members that leave it, without connecting to them. Kubespray's
# remove-node.yml cannot: it needs the first host, cached facts of the lost one, and an admin.conf that points to a running API server.
#
# lost_nodes     Node objects to delete
# lost_members   addresses of etcd members to remove
# old_addresses  addresses that clients must no longer use
# new_address    the address of a running API server
# control_host, etcd_host  hosts that run kubectl and etcdctl
- name: Remove references to former control plane nodes
  hosts: kube_control_plane:kube_node:etcd:kube-master:kube-node
  gather_facts: false
  any_errors_fatal: true
  vars:
    step: sh -c {{ (lookup('file', 'kubectl.sh', rstrip=false) ~ lookup('file', 'forget-hosts.sh')) | quote }} forget-hosts.sh
    addresses: "{{ ([new_address] + old_addresses) | map('quote') | join(' ') }}"
    kubeconfig: "{{ artifacts_dir | default(inventory_dir ~ '/artifacts') }}/admin.conf"
  tasks:
    - name: Connect through the bastion host
      vars:
        bastion: "{{ hostvars['bastion'] }}"
        proxy:
          - ssh -W %h:%p
          - "{{ '-p %s' % bastion.ansible_port if bastion.ansible_port is defined else '' }}"
          - "{{ '-l ' ~ bastion.ansible_user | quote if bastion.ansible_user is defined else '' }}"
          - "{{ '-i ' ~ bastion.ansible_ssh_private_key_file | quote if bastion.ansible_ssh_private_key_file is defined else '' }}"
          - -- {{ bastion.ansible_host | default('bastion') | quote }}
      set_fact:
        ansible_ssh_common_args: -o {{ ('ProxyCommand=' ~ proxy | join(' ')) | quote }}
      when: "'bastion' in groups['all'] and ansible_ssh_common_args is not defined"

    - name: Check that the lost nodes are down
      raw: "{{ step }} require_down {{ lost_nodes | map('quote') | join(' ') }}"
      changed_when: false
      when: inventory_hostname == control_host and lost_nodes | length > 0

    - name: Remove the lost etcd members
      raw: "{{ step }} remove_members {{ lost_members | map('quote') | join(' ') }}"
      register: removed
      changed_when: "'removed' in removed.stdout"
      # An election loses the request, and etcd refuses it for some seconds after a member has reconnected.
      until: removed.rc == 0
      retries: 5
      delay: 3
      when: inventory_hostname == etcd_host and lost_members | length > 0

    - name: Point kubeconfig files to a running API server
      raw: "{{ step }} update_kubeconfigs {{ addresses }}"
      register: updated
      changed_when: "'/' in updated.stdout"

    - name: Point the ConfigMaps of kubeadm to a running API server
      raw: "{{ step }} update_config_maps {{ addresses }}"
      register: replaced
      changed_when: "'replaced' in replaced.stdout"
      # The API server can fail for a moment after an etcd member was removed.
      until: replaced.rc == 0
      retries: 5
      delay: 3
      when: inventory_hostname == control_host

    - name: Point the administrator's kubeconfig to a running API server
      vars:
        ansible_become: false
        server: "{{ hostvars[control_host].ansible_host if kubeconfig_localhost_ansible_host | default(false) | bool else new_address }}"
      replace:
        path: "{{ kubeconfig }}"
        regexp: "server: https://({{ old_addresses | map('regex_escape') | join('|') }}):"
        replace: "server: https://{{ server }}:"
      delegate_to: localhost
      connection: local
      when: inventory_hostname == control_host and kubeconfig is file

    - name: Delete the lost nodes
      raw: "{{ step }} delete_nodes {{ lost_nodes | map('quote') | join(' ') }}"
      register: deleted
      changed_when: "'deleted' in deleted.stdout"
      when: inventory_hostname == control_host and lost_nodes | length > 0
