{{- $prefix := include "jangada.prefix" . }}
{{- $users := dict }}
{{- range $name, $cluster := .Values.clusters }}
{{- if not $cluster.stateClaim }}{{ $_ := set $users (printf "%s-%s-state" $prefix $name) $name }}{{ end }}
{{- end }}
{{- if and .Values.web.enabled (not .Values.web.stateClaim) }}{{ $_ := set $users (printf "%s-web-ui" $prefix) "" }}{{ end }}
{{- range $claim, $name := $users }}
{{- if include "jangada.ownClaim" (dict "root" $ "claim" $claim) }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ quote $claim }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "jangada.labels" $ | nindent 4 }}
    # A backup must not pause the Pod that takes it.
    velero.io/exclude-from-backup: "true"
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: {{ quote $.Values.state.size }}}}
  {{- with $.Values.state.storageClass }}
  storageClassName: {{ quote . }}
  {{- end }}
{{- if and $name (ne (dig "status" "phase" "" (lookup "v1" "PersistentVolumeClaim" $.Release.Namespace $claim)) "Bound") }}
{{- $pod := include "jangada.pod" (dict
  "root" $ "component" "state" "name" $name "args" (list "--version") "restartPolicy" "OnFailure" "clusters" list "stateClaim" $claim) }}
---
# Many classes bind a PVC only for its first Pod. "helm install --wait" would wait for the first backup.
apiVersion: batch/v1
kind: Job
metadata:
  # The template of a Job cannot be changed.
  name: {{ $prefix }}-{{ $name }}-{{ sha256sum $pod | trunc 8 }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "jangada.labels" $ | nindent 4 }}
spec:
  template:
    {{- $pod | trim | nindent 4 }}
{{- end }}
{{- end }}
{{- end }}
