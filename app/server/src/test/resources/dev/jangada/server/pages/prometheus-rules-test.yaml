# For "promtool test rules", after RULES was replaced. Time begins at 0; what was long ago is before that.
rule_files:
  - RULES
evaluation_interval: 10m
tests:
  # All is well, as two sources see it, of which one is behind.
  - interval: 5m
    input_series:
      - series: jangada_step_last_success_timestamp_seconds{cluster="good",step="create",instance="a"}
        values: -80000x36
      - series: jangada_step_last_success_timestamp_seconds{cluster="good",step="create",instance="b"}
        values: -200000x36
      - series: jangada_step_last_success_timestamp_seconds{cluster="good",step="verify"}
        values: -600000x36
      - series: jangada_restore_last_success_timestamp_seconds{cluster="good",kind="restore"}
        values: -7000000x36
      - series: jangada_restore_last_success_timestamp_seconds{cluster="good",kind="rehearsal"}
        values: -90000000x36
      - series: jangada_backup_gaps{cluster="good"}
        values: 0x36
      - series: jangada_repository_up{cluster="good"}
        values: 1x36
      - series: jangada_certificate_expiry_timestamp_seconds{cluster="good",certificate="node1"}
        values: 1300000x36
    promql_expr_test:
      - expr: ALERTS
        eval_time: 3h

  # The limit follows from the calendar: a monthly backup is fine after 20 days, and one that is due every hour is not after three.
  - interval: 5m
    input_series:
      - series: jangada_step_last_success_timestamp_seconds{cluster="monthly",step="create"}
        values: -1728000x36
      - series: jangada_step_last_success_timestamp_seconds{cluster="monthly",step="verify"}
        values: -1728000x36
      - series: jangada_backup_max_age_seconds{cluster="monthly"}
        values: 2685600x36
      - series: jangada_step_last_success_timestamp_seconds{cluster="hourly",step="create"}
        values: 0x36
      - series: jangada_backup_max_age_seconds{cluster="hourly"}
        values: 7200x36
    promql_expr_test:
      - expr: count(ALERTS) by (alertname, cluster)
        eval_time: 3h
        exp_samples:
          - labels: '{alertname="JangadaBackupTooOld",cluster="hourly"}'
            value: 1

  # Nothing is.
  - interval: 5m
    input_series:
      - series: jangada_step_last_success_timestamp_seconds{cluster="bad",step="create"}
        values: -86400x36
      - series: jangada_step_last_success_timestamp_seconds{cluster="bad",step="verify"}
        values: -700000x36
      - series: jangada_restore_last_success_timestamp_seconds{cluster="bad",kind="rehearsal"}
        values: -8000000x36
      - series: jangada_backup_gaps{cluster="bad"}
        values: 2x36
      - series: jangada_status_findings{cluster="bad",severity="degraded",code="cluster-changed"}
        values: 1x36
      - series: jangada_status_findings{cluster="bad",severity="degraded",code="verification-failed"}
        values: 1x36
      - series: jangada_status_findings{cluster="bad",severity="note",code="namespaces-gone"}
        values: 1x36
      - series: jangada_status_findings{cluster="bad",severity="degraded",code="restore-interrupted"}
        values: 1x36
      - series: jangada_status_findings{cluster="slow",severity="degraded",code="repository-unknown"}
        values: 1x36
      - series: jangada_repository_up{cluster="bad"}
        values: 0x36
      - series: jangada_certificate_expiry_timestamp_seconds{cluster="bad",certificate="node1"}
        values: 1200000x36
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing"}) by (alertname)
        eval_time: 3h
        exp_samples:
          - labels: '{alertname="JangadaBackupTooOld"}'
            value: 1
          - labels: '{alertname="JangadaBackupPartial"}'
            value: 1
          - labels: '{alertname="JangadaBackupNotVerified"}'
            value: 1
          - labels: '{alertname="JangadaRestoreNotTried"}'
            value: 1
          - labels: '{alertname="JangadaRepositoryUnreachable"}'
            value: 2
          - labels: '{alertname="JangadaBackupDamaged"}'
            value: 1
          - labels: '{alertname="JangadaObjectsGone"}'
            value: 1
          - labels: '{alertname="JangadaOperationUnfinished"}'
            value: 1
          - labels: '{alertname="JangadaOtherCluster"}'
            value: 1
          - labels: '{alertname="JangadaCertificateExpires"}'
            value: 1
    alert_rule_test:
      - eval_time: 3h
        alertname: JangadaBackupTooOld
        exp_alerts:
          - exp_labels: {cluster: bad, severity: critical}
            exp_annotations:
              summary: bad has no recent good backup
              description: >-
                The latest backup was made 1d 3h 0m 0s ago. See why with "jangada schedule status", and make one with "jangada
                backup create".

  # Prometheus gets nothing.
  - interval: 5m
    input_series:
      - series: up{job="node"}
        values: 1x5
    alert_rule_test:
      - eval_time: 2h
        alertname: JangadaMetricsMissing
        exp_alerts:
          - exp_labels: {severity: critical, step: create}
            exp_annotations:
              summary: Prometheus receives no metrics of backups
              description: >-
                No other alert about backups can fire. See whether "jangada serve" runs (systemctl status jangada-serve), or "jangada schedule
                status".

  # One recorder keeps up, one has stopped, and one cannot take its backup.
  - interval: 5m
    input_series:
      - series: jangada_recorder_stored_timestamp_seconds{cluster="current"}
        values: -60+300x12
      - series: jangada_recorder_behind{cluster="current"}
        values: 0x12
      - series: jangada_recorder_stored_timestamp_seconds{cluster="stopped"}
        values: 0x12
      - series: jangada_recorder_stored_timestamp_seconds{cluster="without-backup"}
        values: -60+300x12
      - series: jangada_recorder_behind{cluster="without-backup"}
        values: 1x12
      - series: jangada_status_findings{cluster="without-backup",severity="degraded",code="recorder-without-backup"}
        values: 1x12
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing",cluster!=""})
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="JangadaRecorderBehind",cluster="stopped"}', value: 1}
          - {labels: '{alertname="JangadaRecorderBehind",cluster="without-backup"}', value: 1}
          - {labels: '{alertname="JangadaChangesUnusable",cluster="without-backup"}', value: 1}

  # Drills.
  - interval: 5m
    input_series:
      - {series: 'jangada_drill_last_passed_timestamp_seconds{cluster="recent"}', values: -600000x340}
      - {series: 'jangada_drill_max_age_seconds{cluster="recent"}', values: 1303200x340}
      - {series: 'jangada_drill_failed{cluster="recent"}', values: 0x340}
      - {series: 'jangada_drill_last_passed_timestamp_seconds{cluster="unscheduled"}', values: -9000000x340}
      - {series: 'jangada_drill_last_passed_timestamp_seconds{cluster="failed"}', values: -2000000x340}
      - {series: 'jangada_drill_max_age_seconds{cluster="failed"}', values: 1303200x340}
      - {series: 'jangada_drill_failed{cluster="failed"}', values: 1x340}
      - {series: 'jangada_drill_last_passed_timestamp_seconds{cluster="not-run"}', values: -9000000x340}
      - {series: 'jangada_restore_last_success_timestamp_seconds{cluster="not-run",kind="drill"}', values: -9000000x340}
      - {series: 'jangada_drill_max_age_seconds{cluster="not-run"}', values: 1303200x340}
      - {series: 'jangada_drill_failed{cluster="not-run"}', values: 0x340}
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing",cluster!=""})
        eval_time: 27h
        exp_samples:
          - {labels: '{alertname="JangadaDrillFailed",cluster="failed"}', value: 1}
          - {labels: '{alertname="JangadaDrillOverdue",cluster="not-run"}', value: 1}
          - {labels: '{alertname="JangadaRestoreNotTried",cluster="not-run"}', value: 1}

  # Volume backups.
  - interval: 5m
    input_series:
      - series: jangada_volumes_last_run_timestamp_seconds{cluster="recent"}
        values: -100000x36
      - series: jangada_volumes_max_age_seconds{cluster="recent"}
        values: 136800x36
      - series: jangada_volumes_run_failed{cluster="recent"}
        values: 0x36
      - series: jangada_volumes_damaged{cluster="recent"}
        values: 0x36
      - series: jangada_volumes_last_run_timestamp_seconds{cluster="unscheduled"}
        values: -900000x36
      - series: jangada_volumes_last_run_timestamp_seconds{cluster="old"}
        values: -140000x36
      - series: jangada_volumes_max_age_seconds{cluster="old"}
        values: 136800x36
      - series: jangada_volumes_run_failed{cluster="old"}
        values: 1x36
      - series: jangada_volume_last_backup_timestamp_seconds{cluster="recent",volume="shop/db"}
        values: 0+300x36
      - series: jangada_volume_max_age_seconds{cluster="recent",volume="shop/db"}
        values: 1200x36
      - series: jangada_volume_last_backup_timestamp_seconds{cluster="old",volume="shop/db"}
        values: 300x36
      - series: jangada_volume_max_age_seconds{cluster="old",volume="shop/db"}
        values: 1200x36
      - series: jangada_volume_failed{cluster="gap",volume="shop/uploads"}
        values: 1x36
      - series: jangada_volume_unprotected{cluster="gap",volume="shop/db"}
        values: 1x36
      - series: jangada_volumes_damaged{cluster="gap"}
        values: 1x36
    promql_expr_test:
      - expr: count by (alertname, cluster, volume) (ALERTS{alertstate="firing",cluster!=""})
        eval_time: 2h
        exp_samples:
          - {labels: '{alertname="JangadaVolumeBackupTooOld",cluster="old"}', value: 1}
          - {labels: '{alertname="JangadaVolumeIntervalMissed",cluster="old",volume="shop/db"}', value: 1}
          - {labels: '{alertname="JangadaVolumeBackupFailed",cluster="old"}', value: 1}
          - {labels: '{alertname="JangadaVolumeBackupFailed",cluster="gap",volume="shop/uploads"}', value: 1}
          - {labels: '{alertname="JangadaDatabaseNotProtected",cluster="gap",volume="shop/db"}', value: 1}
          - {labels: '{alertname="JangadaVolumeDataDamaged",cluster="gap"}', value: 1}

  # A fleet has only its own metrics, and a short failure to read a status is no alert.
  - interval: 5m
    input_series:
      - series: jangada_fleet_health{cluster="good",state="ok"}
        values: 1x36
      - series: jangada_fleet_health{cluster="good",state="down"}
        values: 0x36
      - series: jangada_fleet_health{cluster="good",state="unknown"}
        values: 0x22 1x2 0x10
      - series: jangada_fleet_health{cluster="silent",state="down"}
        values: 1x36
      - series: jangada_fleet_health{cluster="forged",state="unknown"}
        values: 1x36
      - series: jangada_fleet_health{cluster="drill",state="degraded"}
        values: 1x36
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - {labels: '{alertname="JangadaFleetClusterCritical",cluster="silent"}', value: 1}
          - {labels: '{alertname="JangadaFleetStatusUnknown",cluster="forged"}', value: 1}
          - {labels: '{alertname="JangadaFleetClusterNeedsAttention",cluster="drill"}', value: 1}

  - name: a cluster that is down, and a protection that fails
    interval: 5m
    input_series:
      - {series: 'jangada_status_findings{cluster="production",severity="down",code="no-node-ready"}', values: 1x20}
      - {series: 'jangada_status_findings{cluster="staging",severity="degraded",code="nodes-not-ready"}', values: 1x20}
      - {series: 'jangada_protection{cluster="production",layer="volumes",state="failing"}', values: 1x20}
      - {series: 'jangada_protection{cluster="production",layer="drill",state="off"}', values: 1x20}
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertname=~"JangadaClusterDown|JangadaProtectionFailing",alertstate="firing"})
        eval_time: 90m
        exp_samples:
          - {labels: '{alertname="JangadaClusterDown",cluster="production"}', value: 1}
          - {labels: '{alertname="JangadaProtectionFailing",cluster="production"}', value: 1}
