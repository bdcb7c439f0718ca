{{- define "yike.migrationHook" -}}
# Not at a rollback: the previous release runs on the newer schema. A failed Job stays, with its log.
helm.sh/hook: pre-install,pre-upgrade
helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end -}}

# Helm runs hooks one after another. A List is one hook, so its Jobs run at the same time.
# The Jobs repeat its annotations for tools that split the List.
apiVersion: v1
kind: List
metadata:
  name: {{ .Release.Name }}-migrations
  annotations:
    {{- include "yike.migrationHook" . | nindent 4 }}
items:
  {{- range $service := without (keys .Values.services | sortAlpha) "gateway" }}
  {{- $this := dict "root" $ "service" $service "migrate" true "component" "migration" }}
  - apiVersion: batch/v1
    kind: Job
    metadata:
      name: {{ include "yike.name" $this }}-migration
      namespace: {{ $.Release.Namespace | quote }}
      labels:
        {{- include "yike.labels" (dict "root" $ "service" "migration") | nindent 8 }}
      annotations:
        {{- include "yike.migrationHook" . | nindent 8 }}
    spec:
      backoffLimit: 2
      template:
        metadata:
          {{- include "yike.podMetadata" $this | nindent 10 }}
        spec:
          restartPolicy: Never
          {{- include "yike.podSpec" $this | nindent 10 }}
  {{- end }}
