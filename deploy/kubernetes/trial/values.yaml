# The values for trying the chart on a cluster of one node, such as kind or minikube, with the engines in this folder.
image:
  repository: yike
  tag: latest
  # Load the images into the node. Anyone could publish others under these names.
  pullPolicy: Never

# kubectl -n yike port-forward service/yike-gateway 8080
publicUrl: http://localhost:8080
trustedProxies: [127.0.0.1/32]

city:
  name: Porto
  country: PT
  currency: EUR
  zone: Europe/Lisbon
  languages: [en, pt]
  centre: "41.1496,-8.6110"

photos:
  existingClaim: yike-photos

postgresql:
  hosts: [yike-postgresql:5432]
  maxConnections: 300
  parameters: {sslmode: disable}

rabbitmq:
  addresses: [yike-rabbitmq:5672]
  existingSecret: yike-trial

redis:
  url: redis://yike-redis:6379

defaults:
  minReplicas: 1
  maxReplicas: 1
  resources:
    requests: {cpu: 50m, memory: 384Mi}

networkPolicy:
  enabled: false
