{{- range $name, $cluster := .Values.clusters }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "jangada.prefix" $ }}-{{ $name }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "jangada.labels" $ | nindent 4 }}
spec:
  schedule: {{ $cluster.schedule | default (include "jangada.schedule" $name) | quote }}
  timeZone: {{ $.Values.timeZone | quote }}
  suspend: {{ $cluster.suspend | default false }}
  concurrencyPolicy: Forbid
  # Catches up on a missed run for up to 12 hours.
  startingDeadlineSeconds: 43200
  jobTemplate:
    spec:
      activeDeadlineSeconds: {{ add $.Values.timeoutMinutes 15 | mul 60 }}
      # A run retries by itself, and each failed attempt would notify. Only an evicted Pod is replaced.
      backoffLimit: 0
      podFailurePolicy:
        rules:
        - action: Ignore
          onPodConditions: [{type: DisruptionTarget, status: "True"}]
      template:
        {{- include "jangada.pod" (dict
          "root" $ "component" "backup" "name" $name "args" (list "schedule" "run") "restartPolicy" "Never"
          "clusters" (list $name) "readsLocal" $cluster.local "envSecret" $cluster.envSecret
          "stateClaim" (include "jangada.stateClaim" (dict "root" $ "name" $name))
        ) | trim | nindent 8 }}
{{- end }}
