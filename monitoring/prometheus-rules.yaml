# Alerts about the backups of Kubernetes clusters. The metrics come from "jangada serve" (/metrics), or from the file that scheduled runs
# write for the node exporter (metrics.textfile); the alerts about restores, the repository and findings need the first.
groups:
  - name: jangada
    rules:
      - alert: JangadaBackupTooOld
        # Without the limit from the settings, that of a daily schedule applies.
        expr: >-
          time() - max by (cluster) (jangada_step_last_success_timestamp_seconds{step="create"}) > max by (cluster) (jangada_backup_max_age_seconds)
          or (time() - max by (cluster) (jangada_step_last_success_timestamp_seconds{step="create"}) > 26 * 3600
          unless max by (cluster) (jangada_backup_max_age_seconds))
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.cluster }} has no recent good backup'
          description: >-
            {{ if gt $value 1e9 }}No backup has all objects.{{ else }}The latest backup was made
            {{ $value | humanizeDuration }} ago.{{ end }}
            See why with "jangada schedule status", and make one with "jangada backup create".

      - alert: JangadaBackupPartial
        expr: max by (cluster) (jangada_backup_gaps) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The newest backup of {{ $labels.cluster }} is partial'
          description: >-
            It lacks {{ $value }} kinds of objects. See which, and why, with "jangada backup list" and "jangada backup show ID".

      - alert: JangadaBackupNotVerified
        expr: >-
          time() - max by (cluster) (jangada_step_last_success_timestamp_seconds{step="verify"}) > 8 * 86400
          unless time() - max by (cluster) (jangada_step_last_success_timestamp_seconds{step="verify"}) <= max by (cluster) (jangada_backup_max_age_seconds)
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'No backup of {{ $labels.cluster }} was verified in the last 8 days'
          description: >-
            Damage in the repository would go unnoticed. Verify the newest backup with "jangada backup verify".

      - alert: JangadaRestoreNotTried
        expr: time() - max by (cluster) (jangada_restore_last_success_timestamp_seconds) > 90 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'No restore of {{ $labels.cluster }} was tried in the last 90 days'
          description: >-
            Test the newest backup with "jangada backup drill". To do that every week, add "drill: true" to jangada.yaml.

      - alert: JangadaDrillFailed
        expr: max by (cluster) (jangada_drill_failed) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: 'A backup of {{ $labels.cluster }} failed its drill'
          description: >-
            A recovery from it would have the same problem, and no newer backup has passed. See the finding with "jangada status".

      - alert: JangadaDrillOverdue
        expr: >-
          time() - max by (cluster) (jangada_drill_last_passed_timestamp_seconds) > max by (cluster) (jangada_drill_max_age_seconds)
          unless max by (cluster) (jangada_drill_failed) > 0
        # The first drill follows the next backup.
        for: 26h
        labels:
          severity: warning
        annotations:
          summary: 'No recent backup of {{ $labels.cluster }} has passed a drill'
          description: >-
            That does not mean that the backups are damaged. See why drills do not run with "jangada status" or "jangada schedule status".

      - alert: JangadaClusterDown
        expr: max by (cluster, code) (jangada_status_findings{severity="down"}) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.cluster }} is down ({{ $labels.code }})'
          description: >-
            See the cause and the next step with "jangada status".

      - alert: JangadaProtectionFailing
        expr: max by (cluster, layer) (jangada_protection{state="failing"}) > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'A protection of {{ $labels.cluster }} is failing: {{ $labels.layer }}'
          description: >-
            See what is at risk and the next step with "jangada status".

      - alert: JangadaRepositoryUnreachable
        expr: min by (cluster) (jangada_repository_up) == 0 or max by (cluster) (jangada_status_findings{code="repository-unknown"}) > 0
        for: 15m
        labels:
          severity: critical
        annotations:
          summary: 'The backup repository of {{ $labels.cluster }} cannot be read'
          description: >-
            Nothing can be restored from it, and the next backup will fail. See why with "jangada repository info".

      - alert: JangadaBackupDamaged
        expr: max by (cluster) (jangada_status_findings{code=~"verification-failed|backup-unreadable|snapshots-damaged|snapshots-vanished|last-made-missing|damage-found"}) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: 'A backup of {{ $labels.cluster }} is damaged or missing'
          description: >-
            Backups share data, so others may be affected too. See which one, and the next step, with "jangada status".

      - alert: JangadaVolumeIntervalMissed
        expr: time() - max by (cluster, volume) (jangada_volume_last_backup_timestamp_seconds > 0) > max by (cluster, volume) (jangada_volume_max_age_seconds)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.volume }} of {{ $labels.cluster }} has missed its backup interval'
          description: >-
            See why with "jangada schedule status".

      - alert: JangadaVolumeBackupTooOld
        expr: time() - max by (cluster) (jangada_volumes_last_run_timestamp_seconds) > max by (cluster) (jangada_volumes_max_age_seconds)
        for: 1h
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.cluster }} has no recent volume backup'
          description: >-
            See why with "jangada schedule status", and create one with "jangada backup create --volumes".

      - alert: JangadaVolumeBackupFailed
        expr: max by (cluster, volume) (jangada_volume_failed) > 0 or max by (cluster) (jangada_volumes_run_failed) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The last backup of {{ or $labels.volume "the volumes" }} in {{ $labels.cluster }} failed'
          description: >-
            Earlier volume backups are kept. See the reason with "jangada volumes list".

      - alert: JangadaDatabaseNotProtected
        expr: max by (cluster, volume) (jangada_volume_unprotected) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'The database in {{ $labels.volume }} in {{ $labels.cluster }} is not protected'
          description: >-
            It has neither a consistent copy nor a dump. See what to do with "jangada status".

      - alert: JangadaVolumeDataDamaged
        expr: max by (cluster) (jangada_volumes_damaged) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: 'Stored volume data of {{ $labels.cluster }} is damaged'
          description: >-
            New volume backups can reuse damaged data. See which volumes are affected with "jangada repository check --read-data".

      # "jangada serve" reads the repository every five minutes.
      - alert: JangadaRecorderBehind
        expr: time() - max by (cluster) (jangada_recorder_stored_timestamp_seconds) > 10 * 60 or max by (cluster) (jangada_recorder_behind) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The recorder of {{ $labels.cluster }} is behind'
          description: >-
            The latest changes cannot be restored. See how far they are stored with "jangada status", and the cause in the recorder's log.

      - alert: JangadaChangesUnusable
        expr: max by (cluster) (jangada_status_findings{code=~"changes-proof-failed|changes-log-damaged|recorder-without-backup|recorder-missing",severity="degraded"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Some recorded changes of {{ $labels.cluster }} cannot be restored'
          description: >-
            They are damaged, or have no backup before them. See which, and the next step, with "jangada status".

      - alert: JangadaObjectsGone
        expr: max by (cluster) (jangada_status_findings{code=~"namespaces-gone|namespaces-terminating|objects-gone"}) > 0
        labels:
          severity: info
        annotations:
          summary: 'A namespace or many objects of {{ $labels.cluster }} were deleted since the newest backup'
          description: >-
            See which with "jangada status". If that was intended, the next backup ends this alert.

      - alert: JangadaOperationUnfinished
        expr: max by (cluster) (jangada_status_findings{code=~"restore-interrupted|move-interrupted|recovery-interrupted|recovery-unfinished"}) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: 'A restore, a move or an etcd recovery of {{ $labels.cluster }} has not finished'
          description: >-
            See how to resume it with "jangada status" on the machine that runs "jangada serve".

      - alert: JangadaOtherCluster
        expr: max by (cluster) (jangada_status_findings{code=~"cluster-changed|cluster-not-in-backups|etcd-two-clusters|etcd-few-members"}) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.cluster }} may have been replaced by an empty or another cluster'
          description: >-
            Do not delete any data of etcd. See what has changed, and the last backup from before, with "jangada status".

      - alert: JangadaCertificateExpires
        expr: min by (cluster, certificate) (jangada_certificate_expiry_timestamp_seconds) - time() < 14 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: 'The certificate {{ $labels.certificate }} of {{ $labels.cluster }} is about to expire'
          description: >-
            {{ if gt $value 0.0 }}It expires in {{ $value | humanizeDuration }}.{{ else }}It has expired.{{ end }}
            See all of them with "jangada status". On hosts with kubeadm or Kubespray, "kubeadm certs renew all" renews those of the control
            plane; a restart of "jangada serve" renews the one that it has made itself.

      - alert: JangadaMetricsMissing
        expr: absent(jangada_step_last_success_timestamp_seconds{step="create"}) and on () absent(jangada_fleet_health)
        for: 1h
        labels:
          severity: critical
        annotations:
          summary: 'Prometheus receives no metrics of backups'
          description: >-
            No other alert about backups can fire. See whether "jangada serve" runs (systemctl status jangada-serve), or "jangada schedule status".

      # From "jangada serve --fleet". Each cluster is judged by the limits in its own jangada.yaml.
      - alert: JangadaFleetClusterCritical
        expr: max by (cluster) (jangada_fleet_health{state="down"}) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.cluster }} is down, has stopped reporting, or has no recent good backup'
          description: >-
            See the reason with "jangada status --fleet DIR".

      - alert: JangadaFleetStatusUnknown
        expr: max by (cluster) (jangada_fleet_health{state="unknown"}) > 0
        for: 30m
        labels:
          severity: critical
        annotations:
          summary: 'The backup status of {{ $labels.cluster }} cannot be read or trusted'
          description: >-
            Failed backups would go unnoticed. See the reason with "jangada status --fleet DIR".

      - alert: JangadaFleetClusterNeedsAttention
        expr: max by (cluster) (jangada_fleet_health{state="degraded"}) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.cluster }} needs attention'
          description: >-
            It has a recent good backup, but also a finding such as a failed run, a failed drill or an expiring certificate.
            See it with "jangada status --fleet DIR".
