# Records every change of this cluster from inside. Apply cronjob.yaml first, and take its first backup; change the line marked <-.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: jangada-recorder
  namespace: jangada
spec:
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: jangada-recorder}
  template:
    metadata:
      labels: {app.kubernetes.io/name: jangada-recorder}
    spec:
      serviceAccountName: jangada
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
        args: ["backup", "record", "--config", "/etc/jangada/jangada.yaml"]
        env:
        - {name: JANGADA_PASSWORD_FILE, value: /etc/passphrase/passphrase}
        # Changes wait here while the repository is unreachable, so this must not be the repository's volume.
        - {name: XDG_STATE_HOME, value: /tmp/state}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        resources:
          requests: {cpu: 50m, memory: 512Mi}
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
