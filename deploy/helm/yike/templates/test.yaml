{{- $this := dict "root" . "service" "gateway" "component" "test" }}
{{- $options := include "yike.options" $this | fromYaml }}
{{- $metadata := include "yike.podMetadata" $this | fromYaml -}}
# `helm test`: the gateway reaches every service, and every service reaches its database.
apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}-test
  namespace: {{ .Release.Namespace | quote }}
  labels: {{ toJson $metadata.labels }}
  annotations: {{ merge (dict "helm.sh/hook" "test") $options.podAnnotations | toJson }}
spec:
  restartPolicy: Never
  {{- include "yike.podSettings" $this | nindent 2 }}
  containers:
    - name: test
      # This image has bash, but neither curl nor wget.
      image: "{{ .Values.image.repository }}/gateway:{{ default .Values.image.tag $options.imageTag }}"
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      resources:
        requests: {cpu: 10m, memory: 32Mi}
        limits: {memory: 32Mi}
      {{- include "yike.containerSecurity" . | nindent 6 }}
      command:
        - bash
        - -c
        - |
          for attempt in 1 2 3 4 5 6; do
            response=$(timeout 10 bash -c 'exec 3<>/dev/tcp/$0/8080 &&
              printf "GET /health HTTP/1.0\r\nHost: $0\r\n\r\n" >&3 && cat <&3' {{ include "yike.name" $this }})
            echo "$response" | sed -n '1p;$p'
            [[ $response != HTTP/1.?\ 200* ]] || exit 0
            sleep 5
          done
          exit 1
