apiVersion: v2
name: yike
description: The services of one Yike cell. PostgreSQL, RabbitMQ and Redis are not part of this chart.
type: application
version: 0.9.0
appVersion: 0.9.0
# The preStop action "sleep" is enabled by default from 1.30.
kubeVersion: ">=1.30.0-0"
