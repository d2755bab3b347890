image:
  repository: localhost/jangada
  # Default: the appVersion of the chart.
  tag: ""
  pullPolicy: IfNotPresent

# One entry per cluster. Each gets a CronJob.
clusters: {}
#  production:
#    # An existing Secret. Its keys become files beside jangada.yaml: passphrase, kubeconfig, and any that the settings name.
#    secret: jangada-production
#    # The cluster that the chart is installed in. It needs no kubeconfig, and gets a ClusterRole that reads everything.
#    # Unless settings.volumes is false, its volumes are backed up, and that role has the permissions for it.
#    local: false
#    # Overrides envSecret below.
#    envSecret: ""
#    # A cron expression. Default: a minute of the night that depends on the name.
#    schedule: ""
#    suspend: false
#    # Also records every change. Requires settings.cluster.etcd. To stop recording, set it to false:
#    # without the value, a recorder that has run before counts as failing.
#    recorder: false
#    # An existing PVC that keeps the state between runs, instead of the one that "state" below creates.
#    stateClaim: ""
#    # The content of jangada.yaml.
#    settings:
#      repository:
#        url: s3:https://s3.example.org/backups/production
#      # Without settings.hosts, privileged Jobs in kube-system read the volumes, with the image above.
#      volumes:
#        jobs:
#          # Optional, and faster: a key of the Secret, with S3 credentials that are limited to the volume data.
#          credentialsFile: volume-credentials

# Defaults for the settings of all clusters. In the settings of a cluster, null removes one.
settings: {}

# An existing Secret with environment variables, such as AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
envSecret: ""

# The time zone of the schedules.
timeZone: Etc/UTC

# Sets schedule.timeout. Kubernetes stops the Job 15 minutes later, even during volume backups and drills.
timeoutMinutes: 240

# The PVCs that keep the state between runs: one for each cluster, and one for the web UI.
state:
  enabled: true
  # Default: the default StorageClass. If there is none, or Helm cannot look it up, as in Argo CD, no PVC is created.
  storageClass: ""
  size: 5Gi

web:
  enabled: false
  # An existing Secret with the key "users", as "jangada serve add-user" writes it.
  usersSecret: ""
  # An existing Secret of type kubernetes.io/tls. Default: a self-signed certificate.
  tlsSecret: ""
  # Overrides envSecret above. The overview needs only s3:GetObject on PREFIX/status/* and s3:ListBucket.
  envSecret: ""
  # Mounts the Secrets of all clusters, so that users can open a cluster. Otherwise only the overview works.
  openClusters: false
  # An existing PVC for the audit log and restore journals, instead of the one that "state" above creates.
  stateClaim: ""
  # More options for "jangada serve", such as --allow-changes or --trusted-proxy.
  args: []
  service:
    type: ClusterIP
    port: 443

# The following apply to all Pods.
resources:
  requests: {cpu: 100m, memory: 512Mi}
  limits: {memory: 1Gi}
env: []
podLabels: {}
podAnnotations: {}
# More fields for the Pod spec, such as nodeSelector, tolerations, imagePullSecrets or priorityClassName.
podSpec:
  securityContext:
    runAsNonRoot: true
    runAsUser: 65532
    runAsGroup: 65532
    fsGroup: 65532
    # Otherwise every mount would give the group access to the private files of earlier runs.
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: {type: RuntimeDefault}
# For example, the CA certificate of the S3 server, for settings.repository.caFile.
extraVolumes: []
extraVolumeMounts: []
# For example, the role that gives the Pods access to S3.
serviceAccountAnnotations: {}
