# A web shop whose Pods reach their database by the name of its Service, with the namespace in it. Each writer signs the table "visits".
apiVersion: v1
kind: Secret
metadata: {name: db}
stringData:
  POSTGRES_PASSWORD: a-senha-da-loja
  DATABASE_URL: postgresql://postgres:a-senha-da-loja@db.shop.svc.cluster.local/postgres
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {currency: BRL}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 5432}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      terminationGracePeriodSeconds: 10
      securityContext: {runAsNonRoot: true, runAsUser: 999, runAsGroup: 999, fsGroup: 999}
      containers:
        - name: postgres
          image: lab.test/postgres:1
          envFrom: [{secretRef: {name: db}}]
          command:
            - sh
            - -ec
            - |
              if [ ! -e $PGDATA/PG_VERSION ]; then
                printf %s "$POSTGRES_PASSWORD" >/tmp/password
                initdb --no-sync --no-locale --encoding=UTF8 --auth=trust --pwfile=/tmp/password --wal-segsize=1
                echo 'host all all all scram-sha-256' >>$PGDATA/pg_hba.conf
                echo 'CREATE TABLE uploads (id int PRIMARY KEY, md5 text); CREATE TABLE visits (writer text)' | postgres --single postgres
              fi
              chmod 700 $PGDATA
              exec postgres -c 'listen_addresses=*' -c unix_socket_directories=/tmp -c jit=off -c shared_buffers=16MB
          startupProbe: {exec: {command: [pg_isready]}, periodSeconds: 2, timeoutSeconds: 20, failureThreshold: 150}
          volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: uploads}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 10
      securityContext: {runAsNonRoot: true, runAsUser: 999, runAsGroup: 999, fsGroup: 999}
      containers:
        - name: web
          image: lab.test/postgres:1
          envFrom: [{secretRef: {name: db}}, {configMapRef: {name: settings}}]
          env: [{name: OWN, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}]
          command:
            - sh
            - -ec
            - |
              trap exit TERM
              until PGCONNECT_TIMEOUT=5 psql "$DATABASE_URL" -c "INSERT INTO visits VALUES ('web of $OWN')"; do sleep 1; done
              touch /tmp/started
              sleep 86400 & wait
          startupProbe: {exec: {command: [test, -e, /tmp/started]}, periodSeconds: 2, timeoutSeconds: 20, failureThreshold: 150}
          volumeMounts: [{name: uploads, mountPath: /uploads}]
      volumes: [{name: uploads, persistentVolumeClaim: {claimName: uploads}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec:
  rules:
    - host: shop.example.org
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  # The test starts its Jobs.
  schedule: 0 0 29 2 *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: OnFailure
          containers:
            - name: report
              image: lab.test/postgres:1
              env:
                - {name: PGHOST, value: db.shop}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {name: db, key: POSTGRES_PASSWORD}}}
                - {name: OWN, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
              command: [psql, -c, "INSERT INTO visits VALUES ('report of $(OWN)')"]
