cluster:
  name: shop
  kubeconfig: /srv/released/private/admin.conf
drill: false
retention:
  keepLast: 10
volumes: {images: true, includeImages: ["lab.test/prices*"]}

# Cluster hosts, and how to connect to them with SSH.
hosts:
  - name: node1
    user: root
    keyFile: /srv/released/.ssh/id_ed25519
    roles: [control-plane, etcd]

# Backup repository, in restic's format.
repository:
  url: /srv/released/repository
  passwordFile: /srv/released/config/jangada/shop.passphrase
