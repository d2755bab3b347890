cluster:
  name: shop
  kubeconfig: /srv/released/private/admin.conf
drill: false
retention:
  keepLast: 10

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

# Backs up the data in PVCs after each backup.
volumes:
  pause: true
  databaseCommands: true

# Other repositories, to which scheduled runs copy the backups.
copies:
  - name: copy1
    url: /srv/released/copy
    passwordFile: /srv/released/config/jangada/shop.copy-0fa044f9.passphrase
