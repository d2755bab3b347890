# Applications for WorkloadDrillTest, beside the PostgreSQL of the lab.
apiVersion: v1
kind: Secret
metadata: {name: bank}
stringData: {password: a-senha-do-banco}
---
apiVersion: v1
kind: List
items:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: mariadb}
    spec:
      selector: {matchLabels: {app: mariadb}}
      template:
        metadata: {labels: {app: mariadb}}
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: server
              image: &databases lab.test/databases:1
              imagePullPolicy: Never
              command: [bank, serve]
              env:
                - {name: DATABASE, value: mariadb}
                - {name: MARIADB_ROOT_PASSWORD_FILE, value: /secret/password}
              startupProbe: &ping {exec: {command: [bank, ping]}, periodSeconds: 2, timeoutSeconds: 20, failureThreshold: 90}
              volumeMounts: &mounts
                - {name: data, mountPath: /data}
                - {name: sockets, mountPath: /sockets}
                - {name: secret, mountPath: /secret}
          volumes: &volumes
            - {name: sockets, emptyDir: {}}
            - {name: secret, secret: {secretName: bank}}
      volumeClaimTemplates: &claims
        - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: mongodb}
    spec:
      selector: {matchLabels: {app: mongodb}}
      template:
        metadata: {labels: {app: mongodb}}
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: server
              image: *databases
              imagePullPolicy: Never
              command: [bank, serve]
              env:
                - {name: DATABASE, value: mongodb}
                - {name: MONGO_INITDB_ROOT_PASSWORD_FILE, value: /secret/password}
                - {name: MONGO_INITDB_ROOT_USERNAME, value: chief}
              startupProbe: *ping
              volumeMounts: *mounts
          volumes: *volumes
      volumeClaimTemplates: *claims
  # It calls its database, the API server and a mail server whenever it starts, and has SQLite through Python.
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: wiki}
    spec:
      selector: {matchLabels: {app: wiki}}
      template:
        metadata:
          labels: {app: wiki}
          annotations:
            jangada.dev/drill-check: 'echo "reached: [$(cat /sockets/reached)], token: [$(cat /var/run/secrets/kubernetes.io/serviceaccount/token /projected/token 2>/dev/null)], projected: [$(cat /projected/password)]"'
        spec:
          terminationGracePeriodSeconds: 1
          initContainers:
            - name: first
              image: *databases
              imagePullPolicy: Never
              command: [sh, -c, 'touch /sockets/reached; . /config/call']
              env: &caller
                - {name: ADDRESS, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
              volumeMounts:
                - {name: sockets, mountPath: /sockets}
                - {name: config, mountPath: /config}
          containers:
            - name: wiki
              image: *databases
              imagePullPolicy: Never
              command: [sh, -c, '. /config/call; python3 /config/pages.py; exec httpd -f -p 8080 -h /config']
              env: *caller
              ports: [{name: http, containerPort: 8080}]
              readinessProbe: {httpGet: {path: /call, port: http}, periodSeconds: 2}
              volumeMounts:
                - {name: data, mountPath: /data, subPath: wiki}
                - {name: projected, mountPath: /projected}
                - {name: sockets, mountPath: /sockets}
                - {name: config, mountPath: /config}
          volumes:
            - {name: sockets, emptyDir: {}}
            - {name: config, configMap: {name: wiki}}
            - {name: projected, projected: {sources: [{secret: {name: bank}}, {serviceAccountToken: {path: token}}]}}
      volumeClaimTemplates: *claims
  # It has only SQLite's own client.
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: notes}
    spec:
      replicas: 2
      selector: {matchLabels: {app: notes}}
      template:
        metadata: {labels: {app: notes}}
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: notes
              image: *databases
              imagePullPolicy: Never
              command: [sh, -c, 'sqlite3 /data/notes.db "CREATE TABLE IF NOT EXISTS notes AS VALUES (1), (2), (3)" && exec httpd -f']
              env: [{name: PATH, value: "/opt/sqlite:/bin"}]
              readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 2}
              volumeMounts: [{name: data, mountPath: /data}]
      volumeClaimTemplates: *claims
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: agent}
    spec:
      selector: {matchLabels: {app: agent}}
      template:
        metadata: {labels: {app: agent}}
        spec:
          terminationGracePeriodSeconds: 1
          hostNetwork: true
          containers:
            - name: agent
              image: lab.test/shell:1
              imagePullPolicy: Never
              command: [sh, -c, 'echo seen >/data/devices; exec sleep 86400']
              volumeMounts: [{name: data, mountPath: /data}]
      volumeClaimTemplates: *claims
---
apiVersion: v1
kind: ConfigMap
metadata: {name: wiki}
data:
  call: |
    for target in '${database} 5432' '10.96.0.1 443' '${mail} 25'; do
      if python3 /config/hello.py $target "$ADDRESS"; then echo "$target" >>/sockets/reached; fi
    done
  hello.py: |
    import socket, sys
    socket.create_connection((sys.argv[1], int(sys.argv[2])), 5).sendall(f"HELO {sys.argv[3]}\n".encode())
  pages.py: |
    import sqlite3
    sqlite3.connect("/data/pages").executescript("""CREATE TABLE IF NOT EXISTS pages AS
      WITH RECURSIVE numbers(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 1234) SELECT n FROM numbers""")
---
apiVersion: v1
kind: Service
metadata: {name: wiki}
spec: {selector: {app: wiki}, ports: [{port: 8080}], publishNotReadyAddresses: true}
