# Backs up this cluster every night from inside: etcd and all objects. docs/en/install.md says how to use it; change the lines marked <-.
apiVersion: v1
kind: Namespace
metadata:
  name: jangada
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: jangada
  namespace: jangada
---
# Reads everything, including Secrets, so protect the token like an administrator's. "get" on "*" would allow commands in Pods, through nodes/proxy.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: jangada-backup
rules:
- apiGroups: ["*"]
  resources: ["*"]
  verbs: ["list"]
- apiGroups: [""]
  resources: ["namespaces", "nodes", "pods", "persistentvolumeclaims", "persistentvolumes"]
  verbs: ["get"]
- nonResourceURLs: ["/api", "/api/*", "/apis", "/apis/*", "/version", "/livez", "/readyz"]
  verbs: ["get"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: jangada-backup
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: jangada-backup
subjects:
- kind: ServiceAccount
  name: jangada
  namespace: jangada
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: jangada
  namespace: jangada
data:
  jangada.yaml: |
    cluster:
      name: production                              # <-
      etcd:
        endpoints: ["https://10.0.0.11:2379"]       # <-
        caFile: /etc/etcd/ca.pem
        certFile: /etc/etcd/client.pem
        keyFile: /etc/etcd/client-key.pem
    repository:
      url: /var/lib/jangada/repository
    retention:
      keepDaily: 7
      keepWeekly: 5
      keepMonthly: 12
---
# Outside of the cluster, so that the backups survive it.
apiVersion: v1
kind: PersistentVolume
metadata:
  name: jangada
spec:
  capacity: {storage: 50Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: ""
  claimRef: {namespace: jangada, name: jangada}
  nfs: {server: 10.0.0.5, path: /srv/jangada}       # <-  writable for user 65532
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: jangada
  namespace: jangada
  labels:
    velero.io/exclude-from-backup: "true" # it holds the backups
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 50Gi}}
  storageClassName: ""
  volumeName: jangada
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: jangada
  namespace: jangada
spec:
  schedule: "30 4 * * *"
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 43200
  jobTemplate:
    spec:
      activeDeadlineSeconds: 72900 # schedule.timeout, plus 15 minutes
      backoffLimit: 0
      template:
        spec:
          serviceAccountName: jangada
          restartPolicy: Never
          securityContext:
            runAsNonRoot: true
            runAsUser: 65532
            runAsGroup: 65532
            fsGroup: 65532
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile: {type: RuntimeDefault}
          containers:
          - name: jangada
            image: localhost/jangada:2.0.0 # <-  its name in your registry
            args: ["schedule", "run", "--config", "/etc/jangada/jangada.yaml"]
            env:
            - {name: JANGADA_PASSWORD_FILE, value: /etc/passphrase/passphrase}
            securityContext:
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities: {drop: [ALL]}
            resources:
              requests: {cpu: 100m, memory: 512Mi}
              limits: {memory: 1Gi}
            volumeMounts:
            - {name: settings, mountPath: /etc/jangada}
            - {name: etcd, mountPath: /etc/etcd}
            - {name: passphrase, mountPath: /etc/passphrase}
            - {name: backups, mountPath: /var/lib/jangada}
            - {name: work, mountPath: /tmp}
          volumes:
          - {name: settings, configMap: {name: jangada}}
          - {name: etcd, secret: {secretName: jangada-etcd, defaultMode: 0440}}
          - {name: passphrase, secret: {secretName: jangada, defaultMode: 0440}}
          - {name: backups, persistentVolumeClaim: {claimName: jangada}}
          - {name: work, emptyDir: {}}
