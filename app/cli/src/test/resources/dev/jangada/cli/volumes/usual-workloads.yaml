# The Pods of UsualWorkloadsTest. They have the users, mounts, probes and order of starting of the chart or operator that each names.
# A part begins with "# KIND NAME REPLICAS". The test adds the volumes "data", "scratch" and "secrets", and replaces ${...}.
---
# StatefulSet postgresql 1
# Bitnami's chart. The settings are not in the data directory.
securityContext: {runAsUser: 999, runAsGroup: 999, fsGroup: 999}
containers:
  - name: postgresql
    image: lab.test/postgresql:1
    securityContext: ${restricted}
    env: [{name: PGDATA, value: /bitnami/postgresql/data}, {name: POSTGRES_PASSWORD_FILE, value: /secrets/password}]
    command:
      - sh
      - -ec
      - |
        [ -e "$PGDATA/PG_VERSION" ] || initdb --no-sync --no-locale --encoding=UTF8 --wal-segsize=1
        cd "$PGDATA" && chmod 700 . && rm -f postgresql.conf pg_hba.conf postmaster.pid
        printf '%s all trust\n' 'local all' 'host all all' 'host replication all' >/tmp/pg_hba.conf
        : >/tmp/postgresql.conf
        exec postgres --config-file=/tmp/postgresql.conf --hba_file=/tmp/pg_hba.conf -k /tmp -c listen_addresses='*' -c jit=off -c wal_keep_size=32MB
    readinessProbe: {exec: {command: [pg_isready, -h, 127.0.0.1]}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
    volumeMounts: [{name: data, mountPath: /bitnami/postgresql}, {name: scratch, mountPath: /tmp}, {name: secrets, mountPath: /secrets}]
---
# StatefulSet postgresql-read 1
# Its read replica.
securityContext: {runAsUser: 999, runAsGroup: 999, fsGroup: 999}
containers:
  - name: postgresql
    image: lab.test/postgresql:1
    securityContext: ${restricted}
    env: [{name: PGDATA, value: /bitnami/postgresql/data}]
    command:
      - sh
      - -ec
      - |
        until [ -e "$PGDATA/PG_VERSION" ] || pg_basebackup -h postgresql -D "$PGDATA" -R -N -c fast; do sleep 2; done
        cd "$PGDATA" && chmod 700 . && rm -f postgresql.conf pg_hba.conf postmaster.pid
        printf '%s all trust\n' 'local all' 'host all all' 'host replication all' >/tmp/pg_hba.conf
        : >/tmp/postgresql.conf
        exec postgres --config-file=/tmp/postgresql.conf --hba_file=/tmp/pg_hba.conf -k /tmp -c listen_addresses='*' -c jit=off
    readinessProbe: {exec: {command: [pg_isready, -h, 127.0.0.1]}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
    volumeMounts: [{name: data, mountPath: /bitnami/postgresql}, {name: scratch, mountPath: /tmp}]
---
# StatefulSet spilo 1
# Zalando's operator. It starts as root, and has no probes. The loop is a stand-in for Patroni, which waits for the API.
securityContext: {runAsUser: 0, runAsGroup: 0}
containers:
  - name: postgres
    image: lab.test/spilo-15:1
    env: [{name: PGDATA, value: /home/postgres/pgdata/pgroot/data}, {name: SPILO_CONFIGURATION, value: "{}"}]
    command:
      - sh
      - -ec
      - |
        until [ -s /var/run/secrets/kubernetes.io/serviceaccount/token ]; do sleep 1; done
        chown postgres /home/postgres/pgdata
        sed s/jit=off/max_prepared_transactions=5/ /usr/local/bin/start-postgres >/tmp/start
        exec su postgres -c "PATH=$PATH sh /tmp/start"
    volumeMounts: [{name: data, mountPath: /home/postgres/pgdata}]
---
# StatefulSet mariadb 1
# mariadb-operator with replication. Its init container needs the API and names the binary log, and its agent answers the probes.
securityContext: {runAsUser: 999, runAsGroup: 999, fsGroup: 999}
initContainers:
  - name: init
    image: lab.test/shell:1
    command:
      - sh
      - -ec
      - |
        test -s /var/run/secrets/kubernetes.io/serviceaccount/token
        printf '[mariadb]\nlog_bin\nlog_basename=mariadb\nserver_id=10\ninnodb_log_file_size=4M\n' >/etc/mysql/mariadb.conf.d/0-replication.cnf
    volumeMounts: [{name: scratch, mountPath: /etc/mysql/mariadb.conf.d}]
containers:
  - name: mariadb
    image: lab.test/mariadb:1
    env: [{name: MARIADB_ROOT_PASSWORD, valueFrom: {secretKeyRef: {name: passwords, key: password}}}, {name: MYSQL_UNIX_PORT, value: /tmp/mysql.sock}]
    command:
      - sh
      - -ec
      - |
        set -- --defaults-extra-file=/etc/mysql/mariadb.conf.d/0-replication.cnf --datadir=/var/lib/mysql
        [ -d /var/lib/mysql/mysql ] || mariadb-install-db "$@" --basedir=/usr --auth-root-authentication-method=normal --skip-name-resolve --skip-test-db --force
        echo "ALTER USER root@localhost IDENTIFIED BY '$MARIADB_ROOT_PASSWORD';" >/tmp/init.sql
        exec mariadbd "$@" --socket=/tmp/mysql.sock --init-file=/tmp/init.sql
    readinessProbe: {httpGet: {path: /hostname, port: 5566}, periodSeconds: 10}
    volumeMounts: [{name: data, mountPath: /var/lib/mysql}, {name: scratch, mountPath: /etc/mysql/mariadb.conf.d}]
  - name: agent
    image: lab.test/shell:1
    command: [sh, -ec, 'test -s /var/run/secrets/kubernetes.io/serviceaccount/token; until nc 127.0.0.1 3306 </dev/null >/dev/null; do sleep 1; done; exec httpd -f -p 5566 -h /etc']
    volumeMounts: [{name: data, mountPath: /var/lib/mysql}]
---
# StatefulSet mysql 1
# Bitnami's chart.
securityContext: {runAsUser: 1001, runAsGroup: 1001, fsGroup: 1001}
containers:
  - name: mysql
    image: lab.test/mysql:1
    securityContext: ${restricted}
    env: [{name: MYSQL_ROOT_PASSWORD_FILE, value: /secrets/password}]
    command:
      - sh
      - -ec
      - |
        set -- --datadir=/bitnami/mysql/data --innodb-redo-log-capacity=8M --performance-schema=OFF
        [ -d /bitnami/mysql/data/mysql ] || mysqld "$@" --initialize-insecure
        printf '%s\n' "ALTER USER root@localhost IDENTIFIED BY '$(cat /secrets/password)';" 'CREATE DATABASE IF NOT EXISTS wordpress;' \
          "CREATE USER IF NOT EXISTS wordpress IDENTIFIED BY '$(cat /secrets/password)';" 'GRANT ALL ON wordpress.* TO wordpress;' >/tmp/init.sql
        exec mysqld "$@" --socket=/tmp/mysql.sock --mysqlx=OFF --init-file=/tmp/init.sql
    readinessProbe: {exec: {command: [sh, -c, 'MYSQL_PWD=$(cat /secrets/password) mysqladmin -u root -S /tmp/mysql.sock status']}, periodSeconds: 10, timeoutSeconds: 5}
    volumeMounts: [{name: data, mountPath: /bitnami/mysql}, {name: scratch, mountPath: /tmp}, {name: secrets, mountPath: /secrets}]
---
# StatefulSet mongodb 2
# Bitnami's chart as a replica set, whose members have their full DNS names.
securityContext: {runAsUser: 1001, runAsGroup: 1001, fsGroup: 1001}
containers:
  - name: mongodb
    image: lab.test/mongodb:1
    securityContext: ${restricted}
    env: [{name: MONGODB_ROOT_PASSWORD_FILE, value: /secrets/password}]
    command:
      - sh
      - -ec
      - |
        mkdir -p /bitnami/mongodb/data/db
        rm -f /tmp/key && (umask 077 && tr -d - </secrets/password >/tmp/key)
        exec mongod --dbpath /bitnami/mongodb/data/db --replSet rs0 --keyFile /tmp/key --bind_ip_all --oplogSize 20 --quiet \
          --wiredTigerEngineConfigString 'log=(file_max=2MB,prealloc=false)' --setParameter diagnosticDataCollectionEnabled=false
    readinessProbe: {tcpSocket: {port: 27017}, periodSeconds: 10, failureThreshold: 6}
    volumeMounts: [{name: data, mountPath: /bitnami/mongodb}, {name: scratch, mountPath: /tmp}, {name: secrets, mountPath: /secrets}]
---
# StatefulSet redis-master 1
# Bitnami's chart.
securityContext: {runAsUser: 1001, runAsGroup: 1001, fsGroup: 1001}
containers:
  - name: redis
    image: lab.test/redis:1
    securityContext: ${restricted}
    env: [{name: REDIS_PASSWORD_FILE, value: /secrets/password}]
    command: [sh, -ec, 'exec redis-server --dir /data --appendonly yes --save "" --requirepass "$(cat /secrets/password)"']
    readinessProbe: {exec: {command: [sh, -c, 'REDISCLI_AUTH=$(cat /secrets/password) redis-cli ping | grep PONG']}, periodSeconds: 5, timeoutSeconds: 2, failureThreshold: 5}
    volumeMounts: [{name: data, mountPath: /data}, {name: secrets, mountPath: /secrets}]
---
# StatefulSet redis-replicas 1
# Its replica, whose probe pings the master.
securityContext: {runAsUser: 1001, runAsGroup: 1001, fsGroup: 1001}
containers:
  - name: redis
    image: lab.test/redis:1
    securityContext: ${restricted}
    env: [{name: REDIS_PASSWORD_FILE, value: /secrets/password}]
    command:
      - sh
      - -ec
      - exec redis-server --dir /data --appendonly yes --save "" --replicaof redis-master 6379 --masterauth "$(cat /secrets/password)"
    readinessProbe: {exec: {command: [sh, -c, 'REDISCLI_AUTH=$(cat /secrets/password) redis-cli -h redis-master ping | grep PONG']}, periodSeconds: 5, timeoutSeconds: 2, failureThreshold: 5}
    volumeMounts: [{name: data, mountPath: /data}, {name: secrets, mountPath: /secrets}]
---
# StatefulSet etcd 2
# Configured by variables, as in Bitnami's chart, in an image without a shell. One member has no quorum.
securityContext: {runAsUser: 1001, runAsGroup: 1001, fsGroup: 1001}
containers:
  - name: etcd
    image: ${etcd}
    securityContext: ${restricted}
    command: [etcd]
    env:
      - {name: ETCD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
      - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
      - {name: ETCD_LISTEN_PEER_URLS, value: "http://0.0.0.0:2380"}
      - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: "http://$(ETCD_NAME).etcd:2380"}
      - {name: ETCD_INITIAL_CLUSTER, value: "etcd-0=http://etcd-0.etcd:2380,etcd-1=http://etcd-1.etcd:2380"}
    readinessProbe: {exec: {command: [etcdctl, endpoint, health]}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 5}
    volumeMounts: [{name: data, mountPath: /bitnami/etcd}]
---
# StatefulSet rabbitmq 1
# Bitnami's chart. The name of its node has the namespace, and must resolve.
securityContext: {runAsUser: 1001, runAsGroup: 1001, fsGroup: 1001}
containers:
  - name: rabbitmq
    image: lab.test/rabbitmq:1
    securityContext: ${restricted}
    command: [rabbitmq-server]
    env:
      - {name: MY_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
      - {name: MY_POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
      - {name: RABBITMQ_NODENAME, value: rabbit@$(MY_POD_NAME).rabbitmq.$(MY_POD_NAMESPACE).svc.cluster.local}
      - {name: RABBITMQ_USE_LONGNAME, value: "true"}
      - {name: RABBITMQ_MNESIA_BASE, value: /opt/bitnami/rabbitmq/.rabbitmq/mnesia}
      - {name: RABBITMQ_PLUGINS_EXPAND_DIR, value: /tmp/plugins}
      - {name: RABBITMQ_ENABLED_PLUGINS_FILE, value: /tmp/enabled_plugins}
      - {name: RABBITMQ_LOG_BASE, value: /tmp}
      - {name: RABBITMQ_LOGS, value: "-"}
      - {name: RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS, value: +S 1:1 +sbwt none +Q 4096}
      - {name: HOME, value: /tmp}
    readinessProbe: {tcpSocket: {port: 5672}, periodSeconds: 10}
    volumeMounts: [{name: data, mountPath: /opt/bitnami/rabbitmq/.rabbitmq/mnesia}, {name: scratch, mountPath: /tmp}]
---
# Deployment wordpress 1
# Bitnami's chart, with PHP's own web server. It waits a minute for its database, and then exits.
securityContext: {runAsUser: 1001, runAsGroup: 1001, fsGroup: 1001}
initContainers:
  - name: prepare-base-dir
    image: lab.test/applications:1
    command: [sh, -ec, 'cp -rf /usr/share/wordpress/. /site; rm -rf /site/wp-config.php /site/wp-content']
    volumeMounts: [{name: scratch, mountPath: /site, subPath: site}]
containers:
  - name: wordpress
    image: lab.test/applications:1
    securityContext: ${restricted}
    command:
      - sh
      - -ec
      - |
        cd /opt/bitnami/wordpress
        mkdir -p /bitnami/wordpress/wp-content/uploads
        cat >wp-config.php <<'END'
        <?php
        define('DB_HOST', 'mysql'); define('DB_NAME', 'wordpress'); define('DB_USER', 'wordpress');
        define('DB_PASSWORD', file_get_contents('/secrets/password'));
        define('WP_CONTENT_DIR', '/bitnami/wordpress/wp-content'); define('WP_SITEURL', 'http://wordpress');
        define('WP_HTTP_BLOCK_EXTERNAL', true); define('DISABLE_WP_CRON', true); define('WP_DISABLE_FATAL_ERROR_HANDLER', true);
        $table_prefix = 'wp_';
        require_once ABSPATH . 'wp-settings.php';
        END
        tries=0
        until php -r 'new mysqli("mysql", "wordpress", file_get_contents("/secrets/password"));'; do
          [ $((tries += 1)) -lt 12 ] && sleep 5 || exit 1
        done
        php -r 'define("WP_INSTALLING", true); function wp_new_blog_notification() {}
          require "wp-load.php"; require "wp-admin/includes/upgrade.php";
          is_blog_installed() or wp_install("Blog", "user", "user@example.org", false, "", DB_PASSWORD);'
        exec php -S 0.0.0.0:8080
    readinessProbe: {httpGet: {path: /wp-login.php, port: 8080}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
    volumeMounts:
      - {name: data, mountPath: /bitnami/wordpress, subPath: wordpress}
      - {name: scratch, mountPath: /opt/bitnami/wordpress, subPath: site}
      - {name: secrets, mountPath: /secrets}
---
# Deployment gitea 1
# Gitea's chart with PostgreSQL. An init container migrates the schema, and exits without the database.
securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000}
initContainers:
  - name: configure-gitea
    image: lab.test/applications:1
    env: &gitea [{name: GITEA_WORK_DIR, value: /data}, {name: GITEA_CUSTOM, value: /data/gitea}, {name: HOME, value: /data/gitea/git}]
    command:
      - sh
      - -ec
      - |
        mkdir -p /data/gitea/conf "$HOME"
        [ -e /data/gitea/conf/app.ini ] || printf '%s\n' RUN_USER=git '[database]' DB_TYPE=postgres HOST=postgresql NAME=postgres USER=postgres \
          '[security]' INSTALL_LOCK=true '[server]' DISABLE_SSH=true OFFLINE_MODE=true '[cron.update_checker]' ENABLED=false >/data/gitea/conf/app.ini
        gitea migrate
    volumeMounts: [{name: data, mountPath: /data}]
containers:
  - name: gitea
    image: lab.test/applications:1
    env: *gitea
    command: [gitea, web]
    readinessProbe: {tcpSocket: {port: 3000}, periodSeconds: 10}
    volumeMounts: [{name: data, mountPath: /data}, {name: scratch, mountPath: /tmp}]
---
# Deployment nextcloud 1
# Nextcloud's chart with SQLite. A PHP page is a stand-in for it. Its image has no other client for SQLite.
securityContext: {fsGroup: 33}
containers:
  - name: nextcloud
    image: lab.test/applications:1
    command:
      - sh
      - -ec
      - |
        cd /var/www/html
        echo '<?php (new PDO("sqlite:data/nextcloud.db"))->exec("${table}");' >status.php
        chown -R www-data .
        exec su www-data -c '/usr/bin/php -S 0.0.0.0:8080'
    readinessProbe: {httpGet: {path: /status.php, port: 8080, httpHeaders: [{name: Host, value: nextcloud.kube.home}]}, periodSeconds: 10, timeoutSeconds: 5}
    volumeMounts:
      - {name: data, mountPath: /var/www, subPath: root}
      - {name: data, mountPath: /var/www/html, subPath: html}
      - {name: data, mountPath: /var/www/html/data, subPath: data}
---
# Deployment grafana 1
# Grafana's chart. A script is a stand-in for it, and reads its database once. Its image has no client for SQLite.
securityContext: {runAsUser: 472, runAsGroup: 472, fsGroup: 472}
initContainers:
  - name: init-chown-data
    image: lab.test/shell:1
    securityContext: {runAsUser: 0, capabilities: {add: [CHOWN]}}
    command: [chown, -R, "472:472", /var/lib/grafana]
    volumeMounts: [{name: data, mountPath: /var/lib/grafana}]
containers:
  - name: grafana
    image: lab.test/databases:1
    env: [{name: PATH, value: /bin}]
    command: [sh, -ec, '/opt/sqlite/sqlite3 /var/lib/grafana/grafana.db "${table}; SELECT sum(n) FROM items"; exec httpd -f -p 3000 -h /etc']
    readinessProbe: {httpGet: {path: /hostname, port: 3000}, periodSeconds: 10}
    volumeMounts: [{name: data, mountPath: /var/lib/grafana}]
---
# StatefulSet vaultwarden 1
# guerzon's chart, with a stand-in as for Grafana. The init container is Istio's, which the test removes from the template.
initContainers:
  - name: istio-init
    image: lab.test/shell:1
    securityContext: {capabilities: {add: [NET_ADMIN]}}
    command: [grep, -qx, up, /sys/class/net/eth0/operstate]
containers:
  - name: vaultwarden
    image: lab.test/databases:1
    env: [{name: PATH, value: /bin}]
    command: [sh, -ec, '/opt/sqlite/sqlite3 /data/db.sqlite3 "PRAGMA journal_mode = WAL; ${table}; SELECT sum(n) FROM items"; exec httpd -f -p 8080 -h /etc']
    readinessProbe: {httpGet: {path: /hostname, port: 8080}, periodSeconds: 10}
    volumeMounts: [{name: data, mountPath: /data}]
---
# StatefulSet home-assistant 1
# pajikos's chart, with the network of the host, as for the discovery of devices. A script is a stand-in for it, and also replaces a damaged file.
hostNetwork: true
containers:
  - name: home-assistant
    image: lab.test/databases:1
    command:
      - sh
      - -ec
      - |
        open() { python3 -c 'import sqlite3; sqlite3.connect("/config/home-assistant_v2.db").executescript("${table}; SELECT sum(n) FROM items")'; }
        open || { mv /config/home-assistant_v2.db /config/home-assistant_v2.db.corrupt; open; }
        exec httpd -f -p 8123 -h /etc
    readinessProbe: {httpGet: {path: /hostname, port: 8123}, periodSeconds: 10}
    volumeMounts: [{name: data, mountPath: /config}]
