{{- $prefix := include "jangada.prefix" . }}
{{- $hasLocal := include "jangada.hasLocal" . }}
{{- /* The first account has no permissions. Only the Pods that read the local cluster use the second one. */}}
{{- range $hasLocal | empty | ternary (list $prefix) (list $prefix (printf "%s-reader" $prefix)) }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ quote . }}
  namespace: {{ $.Release.Namespace | quote }}
  labels:
    {{- include "jangada.labels" $ | nindent 4 }}
  annotations: {{ toJson $.Values.serviceAccountAnnotations }}
automountServiceAccountToken: false
{{- end }}
{{- if $hasLocal }}
{{- $role := printf "%s:%s-reader" .Release.Namespace .Release.Name }}
---
# Reads everything, including Secrets, so protect the token like an administrator's. "get" on "*" would allow commands in Pods, through nodes/proxy.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ quote $role }}
  labels:
    {{- include "jangada.labels" . | nindent 4 }}
rules:
- apiGroups: ["*"]
  resources: ["*"]
  verbs: ["list"]
- apiGroups: [""]
  resources: ["namespaces", "nodes", "pods", "persistentvolumeclaims", "persistentvolumes"]
  verbs: ["get"]
- nonResourceURLs: ["/api", "/api/*", "/apis", "/apis/*", "/version", "/livez", "/readyz"]
  verbs: ["get"]
{{- range $name, $cluster := .Values.clusters }}
{{- $settings := include "jangada.settings" (dict "root" $ "name" $name) | fromYaml }}
{{- if and $cluster.local (hasKey $settings "volumes") (not (include "jangada.isOff" $settings.volumes)) }}
# Volume backups create helper Pods, snapshots, and the temporary PVCs that read them.
- apiGroups: [""]
  resources: ["pods", "persistentvolumeclaims"]
  verbs: ["create", "patch", "delete"]
- apiGroups: [""]
  resources: ["persistentvolumes"]
  verbs: ["patch"]
- apiGroups: ["snapshot.storage.k8s.io"]
  resources: ["volumesnapshots"]
  verbs: ["get", "create", "patch", "delete"]
{{- $on := list "true" "yes" "on" "always" }}
{{- $volumes := kindIs "map" $settings.volumes | ternary $settings.volumes dict }}
{{- if or (has (lower (toString $volumes.hooks)) $on) (has (lower (toString $volumes.followWal)) $on) (not (include "jangada.isOff" $volumes.databaseCommands)) }}
# Database commands, hooks and the reader of the write-ahead log run in the Pods.
- apiGroups: [""]
  resources: ["pods/exec"]
  verbs: ["get", "create"]
{{- end }}
{{- if and (kindIs "map" $settings.drill) (has (lower (toString $settings.drill.workloads)) $on) }}
# Drills start workloads in temporary namespaces.
- apiGroups: [""]
  resources: ["namespaces"]
  verbs: ["create", "patch", "delete"]
- apiGroups: ["", "networking.k8s.io"]
  resources: ["secrets", "configmaps", "networkpolicies", "pods/exec"]
  verbs: ["get", "create"]
- apiGroups: [""]
  resources: ["pods/log"]
  verbs: ["get"]
{{- end }}
{{- end }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ quote $role }}
  labels:
    {{- include "jangada.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ quote $role }}
subjects:
- kind: ServiceAccount
  name: {{ $prefix }}-reader
  namespace: {{ .Release.Namespace | quote }}
{{- range $name, $cluster := .Values.clusters }}
{{- $settings := include "jangada.settings" (dict "root" $ "name" $name) | fromYaml }}
{{- if and $cluster.local (include "jangada.usesJobs" $settings) }}
{{- $metadata := dict
  "name" (printf "%s:%s-jobs" $.Release.Namespace $.Release.Name)
  "namespace" ($settings.volumes.jobs.namespace | default "kube-system")
  "labels" (include "jangada.labels" $ | fromYaml) }}
---
# Starts the Jobs that move volume data, and runs commands in their Pods.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- toYaml $metadata | nindent 2 }}
rules:
- apiGroups: ["batch"]
  resources: ["jobs"]
  verbs: ["get", "create", "patch", "delete"]
- apiGroups: [""]
  resources: ["pods/exec"]
  verbs: ["get", "create"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- toYaml $metadata | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ quote $metadata.name }}
subjects:
- kind: ServiceAccount
  name: {{ $prefix }}-reader
  namespace: {{ $.Release.Namespace | quote }}
{{- end }}
{{- end }}
{{- end }}
