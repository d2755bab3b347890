apiVersion: v1
kind: Secret
metadata: {name: bank}
stringData: {password: "${password}"}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: "${name}"}
spec:
  selector:
    matchLabels: {app: "${name}"}
  template:
    metadata:
      labels: {app: "${name}"}
    spec:
      nodeSelector: {kubernetes.io/hostname: node1}
      terminationGracePeriodSeconds: 10
      containers:
        - name: server
          image: "${image}"
          imagePullPolicy: Never
          command: [bank, serve]
          terminationMessagePath: /tmp/server.log
          env:
            - {name: DATABASE, value: "${name}"}
            - {name: POSTGRES_PASSWORD, value: "${password}"}
            - {name: MARIADB_ROOT_PASSWORD_FILE, value: /secret/password}
            - {name: MONGO_INITDB_ROOT_PASSWORD_FILE, value: /secret/password}
            - {name: MONGO_INITDB_ROOT_USERNAME, value: chief}
            - {name: PGHOST, value: /sockets}
            - {name: MYSQL_UNIX_PORT, value: /sockets/mariadb.sock}
            - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
          startupProbe: {exec: {command: [bank, ping]}, periodSeconds: 2, timeoutSeconds: 20, failureThreshold: 60}
          livenessProbe: {exec: {command: [bank, ping]}, timeoutSeconds: 5}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: log, mountPath: /log} # PostgreSQL only
            - {name: sockets, mountPath: /sockets, subPathExpr: $(NAMESPACE)}
            - {name: secret, mountPath: /secret}
      volumes:
        - {name: sockets, hostPath: {path: /run/bank}}
        - {name: secret, secret: {secretName: bank}}
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: &claim {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
    - {metadata: {name: log}, spec: *claim} # PostgreSQL only
