# The Pod "two" with two MariaDB servers, whose files change all the time.
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: b}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: v1
kind: Pod
metadata: {name: two}
spec:
  terminationGracePeriodSeconds: 10
  containers:
    - name: a
      image: &image lab.test/databases:1
      imagePullPolicy: Never
      command: &command
        - sh
        - -c
        - mkdir /sockets; echo secret >/tmp/password; (while sleep 0.05; do touch -c /data/db/ibdata1; done) & exec bank serve
      env: &env
        - {name: DATABASE, value: mariadb}
        - {name: MARIADB_ROOT_PASSWORD_FILE, value: /tmp/password}
        - {name: MYSQL_UNIX_PORT, value: /sockets/mariadb.sock}
      startupProbe: &ping {exec: {command: [bank, ping]}, periodSeconds: 2, timeoutSeconds: 20, failureThreshold: 60}
      volumeMounts: [{name: a, mountPath: /data}]
    - {name: b, image: *image, imagePullPolicy: Never, command: *command, env: *env, startupProbe: *ping, volumeMounts: [{name: b, mountPath: /data}]}
  volumes: [{name: a, persistentVolumeClaim: {claimName: a}}, {name: b, persistentVolumeClaim: {claimName: b}}]
