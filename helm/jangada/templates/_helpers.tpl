{{/* The prefix of all names. With a cluster's name, it fits into the 52 characters of a CronJob's name. */}}
{{- define "jangada.prefix" -}}
{{- $name := replace "." "-" .Release.Name }}
{{- gt (len $name) 21 | ternary (printf "%s-%s" (trunc 14 $name | trimSuffix "-") (sha256sum $name | trunc 6)) $name }}
{{- end }}

{{- define "jangada.labels" -}}
app.kubernetes.io/name: jangada
app.kubernetes.io/instance: {{ .Release.Name | quote }}
app.kubernetes.io/version: {{ .Chart.AppVersion | replace "+" "_" | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The labels that select Pods. Takes root, component and optionally the cluster's name. */}}
{{- define "jangada.selector" -}}
app.kubernetes.io/name: jangada
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
app.kubernetes.io/component: {{ .component }}
{{- with .name }}
jangada.dev/cluster: {{ . | quote }}
{{- end }}
{{- end }}

{{/* Not empty if one of the clusters is the one that the chart is installed in. */}}
{{- define "jangada.hasLocal" -}}
{{ range .Values.clusters }}{{ if .local }}true{{ end }}{{ end }}
{{- end }}

{{/*
The name of a PVC for the state if the chart creates it, or else nothing. Takes root and claim.
Without a StorageClass, it would never be bound, and no backup would start.
*/}}
{{- define "jangada.ownClaim" -}}
{{- $state := .root.Values.state }}
{{- if $state.enabled }}
{{- $canBind := or $state.storageClass (lookup "v1" "PersistentVolumeClaim" .root.Release.Namespace .claim) }}
{{- if not $canBind }}
{{- range (lookup "storage.k8s.io/v1" "StorageClass" "" "").items }}
{{- $canBind = or $canBind (eq (dig "metadata" "annotations" "storageclass.kubernetes.io/is-default-class" "" .) "true") }}
{{- end }}
{{- end }}
{{- if $canBind }}{{ .claim }}{{ end }}
{{- end }}
{{- end }}

{{/* The PVC for the state of a cluster's runs; empty if there is none. Takes root and name. */}}
{{- define "jangada.stateClaim" -}}
{{- $own := dict "root" .root "claim" (printf "%s-%s-state" (include "jangada.prefix" .root) .name) }}
{{- or (get .root.Values.clusters .name).stateClaim (include "jangada.ownClaim" $own) }}
{{- end }}

{{/* The jangada.yaml of a cluster. Takes root and name. Relative paths lead to the keys of the cluster's Secret. */}}
{{- define "jangada.settings" -}}
{{- $cluster := get .root.Values.clusters .name }}
{{- $defaults := dict
  "repository" (dict "passwordFile" "passphrase")
  "schedule" (dict "timeout" (printf "%dm" (int .root.Values.timeoutMinutes)) "retryUnreachable" "15m") }}
{{- if not $cluster.local }}
{{- $_ := set $defaults "cluster" (dict "kubeconfig" "kubeconfig") }}
{{- end }}
{{- if hasKey $cluster "recorder" }}
{{- $_ := set $defaults.schedule "expectRecorder" $cluster.recorder }}
{{- end }}
{{- $settings := mergeOverwrite (deepCopy .root.Values.settings) (deepCopy $cluster.settings) }}
{{- range $setting, $value := dict "calendar" (printf "clusters.%s.schedule" .name) "timeout" "timeoutMinutes" }}
{{- if dig "schedule" $setting "" $settings }}
{{- fail (printf "Set %s instead of settings.schedule.%s." $value $setting) }}
{{- end }}
{{- end }}
{{- if and $cluster.recorder (not (or (dig "cluster" "etcd" "" $settings) (dig "cluster" "inventory" "" $settings) $settings.hosts)) }}
{{- fail (printf "The recorder of %s needs access to etcd. Set settings.cluster.etcd." .name) }}
{{- end }}
{{- with include "jangada.calendar" (dict "cron" ($cluster.schedule | default "") "zone" .root.Values.timeZone) }}
{{- $_ := set $defaults.schedule "calendar" . }}
{{- end }}
{{- $settings = mergeOverwrite $defaults $settings }}
{{- /* Only for the local cluster can the chart grant the permissions. */}}
{{- if and $cluster.local (not (hasKey $settings "volumes")) }}
{{- $_ := set $settings "volumes" true }}
{{- end }}
{{- include "jangada.dropNulls" $settings }}
{{- include "jangada.chooseTransport" (dict "settings" $settings "root" .root) }}
{{- include "jangada.requireHosts" (dict "settings" $settings "name" .name) }}
{{- toYaml $settings }}
{{- end }}

{{/* Removes the keys that are null. An empty volumes or drill stays, because it switches the feature on. */}}
{{- define "jangada.dropNulls" -}}
{{- $section := . }}
{{- range $key, $value := . }}
{{- if kindIs "map" $value }}
{{- include "jangada.dropNulls" $value }}
{{- else if and (kindIs "invalid" $value) (not (has $key (list "volumes" "drill"))) }}
{{- $_ := unset $section $key }}
{{- end }}
{{- end }}
{{- end }}

{{/* Not empty if a value of the settings means off. */}}
{{- define "jangada.isOff" -}}
{{ if has (lower (toString .)) (list "false" "no" "off" "never") }}true{{ end }}
{{- end }}

{{- define "jangada.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}

{{/* Not empty if the settings name hosts. */}}
{{- define "jangada.hasHosts" -}}
{{ if or .hosts (dig "cluster" "inventory" "" .) }}true{{ end }}
{{- end }}

{{/* Not empty if the settings have Jobs move the volume data. */}}
{{- define "jangada.usesJobs" -}}
{{ if kindIs "map" .volumes }}{{ if eq (lower (toString .volumes.transport)) "jobs" }}true{{ end }}{{ end }}
{{- end }}

{{/* Volumes without hosts use Jobs, and Jobs use the image of the chart, unless the settings say otherwise. Takes settings and root. */}}
{{- define "jangada.chooseTransport" -}}
{{- $settings := .settings }}
{{- if and (hasKey $settings "volumes") (not (include "jangada.isOff" $settings.volumes)) (not (include "jangada.hasHosts" $settings)) }}
{{- $_ := set $settings "volumes" (mergeOverwrite (dict "transport" "jobs") (kindIs "map" $settings.volumes | ternary $settings.volumes dict)) }}
{{- end }}
{{- if include "jangada.usesJobs" $settings }}
{{- $_ := set $settings.volumes "jobs" (mergeOverwrite (dict "image" (include "jangada.image" .root)) ($settings.volumes.jobs | default dict)) }}
{{- end }}
{{- end }}

{{/* Refuses features that would fail in every run. Database dumps, which hooks allows, need no SSH. Takes settings and name. */}}
{{- define "jangada.requireHosts" -}}
{{- if not (include "jangada.hasHosts" .settings) }}
{{- range $feature := include "jangada.usesJobs" .settings | empty | ternary (list "volumes" "drill") (list "drill") }}
{{- $value := get $.settings $feature }}
{{- $keys := kindIs "map" $value | ternary $value dict }}
{{- $isOn := and (hasKey $.settings $feature) (not (include "jangada.isOff" $value)) (not (include "jangada.isOff" $keys.every)) }}
{{- if and $isOn (include "jangada.isOff" (dig "hooks" false $keys)) }}
{{- fail (printf "settings.%s of %s needs SSH access to the nodes. Set settings.hosts as docs/en/helm.md describes, or set %s: false." $feature $.name $feature) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* The same minute of the night as "jangada schedule install --fleet" chooses for a name. */}}
{{- define "jangada.schedule" -}}
{{- $minute := mod (int64 (printf "0x%s" (sha256sum . | trunc 8))) 360 }}
{{- mod $minute 60 }} {{ index (list 22 23 0 3 4 5) (div $minute 60) }} * * *
{{- end }}

{{/*
The calendar event for a cron expression that is not daily, from which the permitted age of a backup follows. Takes cron and zone.
Empty if it has none: cron starts on a day that matches either of its two day fields, and systemd only if both match.
*/}}
{{- define "jangada.calendar" -}}
{{- $cron := get (dict "@weekly" "0 0 * * 0" "@monthly" "0 0 1 * *" "@yearly" "0 0 1 1 *" "@annually" "0 0 1 1 *") .cron | default .cron | lower | replace "?" "*" }}
{{- $days := list "Sun" "Mon" "Tue" "Wed" "Thu" "Fri" "Sat" }}
{{- range $number, $name := $days }}{{ $cron = replace (lower $name) (toString $number) $cron }}{{ end }}
{{- range $index, $name := list "jan" "feb" "mar" "apr" "may" "jun" "jul" "aug" "sep" "oct" "nov" "dec" }}{{ $cron = replace $name (toString (add1 $index)) $cron }}{{ end }}
{{- $fields := regexSplit " +" (trim $cron) -1 }}
{{- if and (eq (len $fields) 5) (regexMatch "^[-0-9*,/ ]+$" $cron) (not (regexMatch "[0-9]{3}" $cron)) (regexMatch "^(UTC|[A-Z][A-Za-z_]+(/[A-Za-z0-9_+-]+)+)$" .zone) }}
{{- $weekdays := list }}
{{- if regexMatch "^[0-6](-[0-6])?(,[0-6](-[0-6])?)*$" (last $fields) }}
{{- range splitList "," (last $fields) }}
{{- $ends := splitList "-" . }}
{{- range untilStep (atoi (first $ends)) (int (add1 (atoi (last $ends)))) 1 }}{{ $weekdays = append $weekdays (index $days .) }}{{ end }}
{{- end }}
{{- end }}
{{- $values := list }}
{{- range $index, $first := list "0/" "0/" "1/" "1/" }}{{ $values = append $values (index $fields $index | replace "*/" $first | replace "-" "..") }}{{ end }}
{{- $rest := printf "*-%s-%s %s:%s %s" (index $values 3) (index $values 2) (index $values 1) (index $values 0) .zone }}
{{- if and $weekdays (eq (index $fields 2) "*") }}
{{- join "," $weekdays }} {{ $rest }}
{{- else if and (eq (last $fields) "*") (not (hasPrefix "*-*-* " $rest)) }}
{{- $rest }}
{{- end }}
{{- end }}
{{- end }}

{{/*
A Pod template that meets the restricted Pod Security Standard. Takes:
  root, component, name   as jangada.selector
  args                    the command
  clusters                the names of the clusters whose settings and Secrets are mounted
  readsLocal              whether it gets the token that can read this cluster
  envSecret, stateClaim   names, or empty
  container, volumes, volumeMounts, restartPolicy   optional additions
*/}}
{{- define "jangada.pod" -}}
{{- $root := .root }}
{{- $values := .root.Values }}
{{- $prefix := include "jangada.prefix" .root }}
metadata:
  labels:
    {{- merge (include "jangada.selector" . | fromYaml) $values.podLabels | toYaml | nindent 4 }}
  annotations:
    {{- $settings := list }}
    {{- range (.name | empty | ternary (keys $values.clusters | sortAlpha) (list .name)) }}
    {{- $settings = append $settings (include "jangada.settings" (dict "root" $root "name" .)) }}
    {{- end }}
    {{- /* Settings are read only at the start, so a change must replace the Pod. */}}
    {{- merge (dict "checksum/settings" (toJson $settings | sha256sum)) $values.podAnnotations | toYaml | nindent 4 }}
spec:
  {{- range keys (pick $values.podSpec "restartPolicy" "serviceAccountName" "automountServiceAccountToken" "enableServiceLinks" "containers" "volumes") }}
  {{- fail (printf "Remove podSpec.%s: the chart sets it. See serviceAccountAnnotations, extraVolumes, env and resources." .) }}
  {{- end }}
  {{- with $values.podSpec }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
  restartPolicy: {{ .restartPolicy | default "Always" }}
  serviceAccountName: {{ $prefix }}{{ if .readsLocal }}-reader{{ end }}
  automountServiceAccountToken: {{ not (empty .readsLocal) }}
  enableServiceLinks: false
  containers:
  - name: jangada
    image: {{ include "jangada.image" .root | quote }}
    imagePullPolicy: {{ $values.image.pullPolicy }}
    {{- $fleet := concat (list "--fleet" "/etc/jangada/fleet") (.name | empty | ternary list (list "--cluster" .name)) }}
    args: {{ concat .args (eq .component "state" | ternary list $fleet) | toJson }}
    {{- with $values.env }}
    env: {{ toJson . }}
    {{- end }}
    {{- with .envSecret | default $values.envSecret }}
    envFrom:
    - secretRef: {name: {{ quote . }}}
    {{- end }}
    securityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities: {drop: [ALL]}
    resources: {{ toJson $values.resources }}
    terminationMessagePolicy: FallbackToLogsOnError
    {{- with .container }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    volumeMounts:
    - {name: state, mountPath: /var/lib/jangada}
    - {name: work, mountPath: /tmp}
    {{- range .clusters }}
    - {name: cluster-{{ . }}, mountPath: /etc/jangada/fleet/{{ . }}, readOnly: true}
    {{- end }}
    {{- range concat (.volumeMounts | default list) $values.extraVolumeMounts }}
    - {{ toJson . }}
    {{- end }}
  volumes:
  - name: state
    {{- if .stateClaim }}
    persistentVolumeClaim: {claimName: {{ quote .stateClaim }}}
    {{- else }}
    emptyDir: {}
    {{- end }}
  - {name: work, emptyDir: {}}
  {{- $isShared := empty .name }}
  {{- range .clusters }}
  - name: cluster-{{ . }}
    projected:
      defaultMode: 0440
      sources:
      - configMap:
          name: {{ $prefix }}
          items: [{key: {{ . }}.yaml, path: jangada.yaml}]
      - secret:
          name: {{ (get $values.clusters .).secret | quote }}
          {{- /* One missing Secret must not stop the web UI of the whole fleet. */}}
          optional: {{ $isShared }}
  {{- end }}
  {{- range concat (.volumes | default list) $values.extraVolumes }}
  - {{ toJson . }}
  {{- end }}
{{- end }}
