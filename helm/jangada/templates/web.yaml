{{- if .Values.web.enabled }}
{{- $web := .Values.web }}
{{- $prefix := include "jangada.prefix" . }}
{{- $names := keys .Values.clusters | sortAlpha }}
{{- if not $names }}
{{- fail "web.enabled requires at least one entry in clusters." }}
{{- end }}
{{- $users := required "web.enabled requires web.usersSecret." $web.usersSecret }}
{{- $args := list "serve" "--address" "0.0.0.0" "--port" "8443" "--users-file" "/etc/jangada/users/users" }}
{{- $volumes := list (dict "name" "users" "secret" (dict "secretName" $users "defaultMode" 0440)) }}
{{- $mounts := list (dict "name" "users" "mountPath" "/etc/jangada/users" "readOnly" true) }}
{{- with $web.tlsSecret }}
{{- $args = concat $args (list "--cert-file" "/etc/jangada/tls/tls.crt" "--key-file" "/etc/jangada/tls/tls.key") }}
{{- $volumes = append $volumes (dict "name" "tls" "secret" (dict "secretName" . "defaultMode" 0440)) }}
{{- $mounts = append $mounts (dict "name" "tls" "mountPath" "/etc/jangada/tls" "readOnly" true) }}
{{- end }}
{{- if not $web.openClusters }}
{{- $items := list }}
{{- range $names }}
{{- $items = append $items (dict "key" (printf "%s.yaml" .) "path" (printf "%s/jangada.yaml" .)) }}
{{- end }}
{{- $volumes = append $volumes (dict "name" "fleet" "configMap" (dict "name" $prefix "items" $items)) }}
{{- $mounts = append $mounts (dict "name" "fleet" "mountPath" "/etc/jangada/fleet" "readOnly" true) }}
{{- end }}
{{- $health := dict "path" "/healthz" "port" "https" "scheme" "HTTPS" }}
{{- $pod := dict
  "root" . "component" "web" "args" (concat $args $web.args) "volumes" $volumes "volumeMounts" $mounts
  "clusters" ($web.openClusters | ternary $names list) "readsLocal" (and $web.openClusters (include "jangada.hasLocal" .))
  "envSecret" $web.envSecret "stateClaim" (or $web.stateClaim (include "jangada.ownClaim" (dict "root" . "claim" (printf "%s-web-ui" $prefix))))
  "container" (dict
    "ports" (list (dict "name" "https" "containerPort" 8443))
    "readinessProbe" (dict "httpGet" $health "periodSeconds" 5 "timeoutSeconds" 5)
    "livenessProbe" (dict "httpGet" $health "initialDelaySeconds" 60 "periodSeconds" 30 "timeoutSeconds" 10)) }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $prefix }}-web
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "jangada.labels" . | nindent 4 }}
spec:
  # Sessions and running restores are held in memory.
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels:
      {{- include "jangada.selector" $pod | nindent 6 }}
  template:
    {{- include "jangada.pod" $pod | trim | nindent 4 }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $prefix }}-web
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "jangada.labels" . | nindent 4 }}
spec:
  type: {{ $web.service.type }}
  selector:
    {{- include "jangada.selector" $pod | nindent 4 }}
  ports:
  - {name: https, port: {{ $web.service.port }}, targetPort: https}
{{- end }}
