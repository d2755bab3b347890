apiVersion: v1
kind: Secret
metadata: {name: bank}
stringData: {password: "${password}"}
---
apiVersion: v1
kind: Pod
metadata: {name: "${name}"}
spec:
  nodeSelector: {kubernetes.io/hostname: node1}
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  containers:
    - name: client
      image: "${image}"
      imagePullPolicy: Never
      command: [bank, transfer]
      env:
        - {name: DATABASE, value: "${name}"}
        - {name: POSTGRES_PASSWORD, value: "${password}"}
        - {name: MARIADB_ROOT_PASSWORD_FILE, value: /secret/password}
        - {name: MONGO_INITDB_ROOT_PASSWORD_FILE, value: /secret/password}
        - {name: MONGO_INITDB_ROOT_USERNAME, value: chief}
      volumeMounts:
        - {name: sockets, mountPath: /sockets, subPath: "${namespace}"}
        - {name: secret, mountPath: /secret}
  volumes:
    - {name: sockets, hostPath: {path: /run/bank}}
    - {name: secret, secret: {secretName: bank}}
