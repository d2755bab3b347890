cluster:
  name: shop
  kubeconfig: /srv/released/private/admin.conf
  inventory: /srv/released/private/hosts.yaml
repository:
  url: /srv/released/repository
  passwordFile: /srv/released/passphrase
volumes:
  hooks: always
drill:
  every: never
notify:
  webhookUrlFile: /srv/released/private/webhook
