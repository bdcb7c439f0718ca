{{- if .Values.networkPolicy.enabled }}
{{- $policy := .Values.networkPolicy }}
{{- $ownPods := dict "matchLabels" (include "yike.releaseLabels" . | fromYaml) }}
{{- $gateway := dict "root" . "service" "gateway" }}
{{- $recycling := dict "root" . "service" "recycling-service" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "yike.metadata" (dict "root" . "service" "internal") | nindent 2 }}
spec:
  podSelector: {{ toJson $ownPods }}
  policyTypes: [Ingress{{ if $policy.egress }}, Egress{{ end }}]
  ingress:
    - ports: [{port: 8080}]
      from:
        - podSelector: {{ toJson $ownPods }}
        {{- range $policy.scrapers }}
        - {{ toJson . }}
        {{- end }}
  {{- if $policy.egress }}
  egress:
    - ports: [{port: 8080}]
      to:
        - podSelector: {{ toJson $ownPods }}
    - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
    {{- range $policy.egress }}
    - {{ toJson . }}
    {{- end }}
  {{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "yike.metadata" $gateway | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "yike.selectorLabels" $gateway | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 8080}]
      from: {{ toJson $policy.proxies }}
{{- if $policy.mqttBrokers }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "yike.metadata" $recycling | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "yike.selectorLabels" $recycling | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 8080}]
      from: {{ toJson $policy.mqttBrokers }}
{{- end }}
{{- end }}
