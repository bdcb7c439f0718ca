# Each alert names its entry in docs/operate/monitoring.md. The metrics asked for are checked to exist by ./yike up --exit.
groups:
  - name: yike
    rules:
      - alert: YikeServiceDown
        # A service of which no container is left has no address, and so no `up` that could be 0.
        expr: |
          up{job="yike"} == 0
            or absent(up{job="yike", service="gateway"})
            or absent(up{job="yike", service="identity-service"})
            or absent(up{job="yike", service="order-service"})
            or absent(up{job="yike", service="store-service"})
            or absent(up{job="yike", service="dispatch-service"})
            or absent(up{job="yike", service="webhook-service"})
            or absent(up{job="yike", service="booking-service"})
            or absent(up{job="yike", service="recycling-service"})
            or absent(up{job="yike", service="city-service"})
        for: 1m
        labels: {severity: page}
        annotations: {summary: '{{ $labels.service }} is down or unreachable', runbook: docs/operate/monitoring.md#yikeservicedown}
      - alert: YikeOrdersStuck
        expr: max by (status) (yike_orders_oldest_seconds{status=~"placed|offered"}) > 900
        for: 2m
        labels: {severity: page}
        annotations: {summary: 'An order has been in status {{ $labels.status }} for more than 15 minutes', runbook: docs/operate/monitoring.md#yikeordersstuck}
      - alert: YikeDeadlinesLate
        expr: max by (service, kind) (yike_deadline_lateness_seconds_max) > 15
        for: 2m
        labels: {severity: page}
        annotations: {summary: '{{ $labels.service }} runs {{ $labels.kind }} deadlines more than 15 seconds late', runbook: docs/operate/monitoring.md#yikedeadlineslate}
      - alert: YikeEventsWait
        expr: max by (service) (yike_outbox_age_seconds) > 60
        for: 1m
        labels: {severity: page}
        annotations: {summary: '{{ $labels.service }} has outbox events that are unpublished after more than a minute', runbook: docs/operate/monitoring.md#yikeeventswait}
      - alert: YikeOutboxGrows
        expr: max by (service) (yike_outbox_pending) > 10000
        labels: {severity: warn}
        annotations: {summary: '{{ $value }} unpublished events in the outbox of {{ $labels.service }}', runbook: docs/operate/monitoring.md#yikeeventswait}
      - alert: YikeEventsParked
        expr: max by (service) (yike_inbox_parked) > 200
        for: 5m
        labels: {severity: warn}
        annotations: {summary: '{{ $value }} out-of-order events are parked in {{ $labels.service }} until earlier events arrive', runbook: docs/operate/monitoring.md#yikeeventsparked}
      - alert: YikeDeadLetters
        expr: max by (service) (yike_inbox_dead_letters) > 0
        labels: {severity: warn}
        annotations: {summary: '{{ $value }} dead letters in {{ $labels.service }}', runbook: docs/operate/monitoring.md#yikedeadletters}
      - alert: YikeDeadLettersGrow
        expr: max by (service) (delta(yike_inbox_dead_letters[10m])) > 5
        labels: {severity: page}
        annotations: {summary: 'Dead letters in {{ $labels.service }} increased by more than 5 in 10 minutes', runbook: docs/operate/monitoring.md#yikedeadletters}
      - alert: YikeBreakerOpen
        expr: max by (service, name) (resilience4j_circuitbreaker_state{state="open"}) == 1
        for: 1m
        labels: {severity: warn}
        annotations: {summary: 'Circuit breaker {{ $labels.name }} of {{ $labels.service }} is open', runbook: docs/operate/monitoring.md#yikebreakeropen}
      - alert: YikeConnectionsShort
        expr: max by (service) (hikaricp_connections_pending) > 5
        for: 1m
        labels: {severity: warn}
        annotations: {summary: '{{ $value }} threads of {{ $labels.service }} are waiting for a database connection', runbook: docs/operate/monitoring.md#yikeconnectionsshort}
      - alert: YikeErrors
        expr: |
          sum by (service) (rate(http_server_requests_seconds_count{status="500"}[5m]))
            / sum by (service) (rate(http_server_requests_seconds_count[5m])) > 0.01
        for: 5m
        labels: {severity: page}
        annotations: {summary: 'More than 1% of the responses of {{ $labels.service }} have status 500', runbook: docs/operate/monitoring.md#yikeerrors}
      - alert: YikeUnfulfilled
        expr: |
          sum(rate(yike_outbox_events_total{type="order.unfulfilled.v1"}[15m]))
            / sum(rate(yike_outbox_events_total{type="order.placed.v1"}[15m])) > 0.1
        for: 15m
        labels: {severity: warn}
        annotations: {summary: More than 10% of orders are unfulfilled because no store accepts them, runbook: docs/operate/monitoring.md#yikeunfulfilled}
      - alert: YikeWebhooksLate
        expr: max(yike_webhook_due_age_seconds) > 120
        for: 5m
        labels: {severity: warn}
        annotations: {summary: Webhook deliveries are sent more than two minutes late, runbook: docs/operate/monitoring.md#yikewebhookslate}
      - alert: YikeWebhooksGivenUp
        expr: sum(increase(yike_webhook_deliveries_total{outcome="given_up"}[1h])) > 0
        labels: {severity: warn}
        annotations: {summary: '{{ $value }} webhook deliveries failed permanently after all retries', runbook: docs/operate/monitoring.md#yikewebhooksgivenup}
      - alert: YikeRefundsStuck
        expr: max by (service) (yike_refunds_stuck) > 0
        labels: {severity: warn}
        annotations: {summary: '{{ $value }} refunds failed in {{ $labels.service }} and are still owed', runbook: docs/operate/monitoring.md#yikerefundsstuck}
      - alert: YikeRefundsOverdue
        expr: max by (service) (yike_refunds_overdue) > 0
        labels: {severity: page}
        annotations: {summary: '{{ $value }} refunds of {{ $labels.service }} are overdue at the provider', runbook: docs/operate/monitoring.md#yikerefundsoverdue}
      - alert: YikeCheckoutsUndecided
        expr: max by (service) (yike_checkouts_undecided) > 0
        labels: {severity: page}
        annotations: {summary: '{{ $value }} checkouts of {{ $labels.service }} have no result an hour after their deadline', runbook: docs/operate/monitoring.md#yikecheckoutsundecided}
      - alert: YikeWrongAmountPaid
        expr: max by (service) (yike_checkouts_wrong_amount) > 0
        labels: {severity: page}
        annotations: {summary: 'A checkout of {{ $labels.service }} was paid with another amount', runbook: docs/operate/monitoring.md#yikewrongamountpaid}
      - alert: YikeBillDiffers
        expr: max by (service) (yike_bills_differences) > 0
        labels: {severity: warn}
        annotations: {summary: '{{ $value }} differences between {{ $labels.service }} and the bills of its providers', runbook: docs/operate/monitoring.md#yikebilldiffers}
      - alert: YikeBillMissing
        expr: max by (service) (yike_bills_missing) > 0
        labels: {severity: warn}
        annotations: {summary: '{{ $labels.service }} cannot fetch a bill that is more than a day late', runbook: docs/operate/monitoring.md#yikebillmissing}
      - alert: YikeUnknownEvents
        expr: max by (service) (yike_inbox_unknown) > 0
        for: 1h
        labels: {severity: warn}
        annotations: {summary: '{{ $value }} events in {{ $labels.service }} wait for a newer release', runbook: docs/operate/monitoring.md#yikeunknownevents}
      - alert: YikeStoreIndexFilling
        expr: max(yike_store_index_items / yike_store_index_capacity) > 0.8
        for: 15m
        labels: {severity: warn}
        annotations: {summary: 'The store index is {{ $value | humanizePercentage }} full', runbook: docs/operate/monitoring.md#yikestoreindexfilling}
      - alert: YikeStoreIndexFull
        expr: max(yike_store_index_items / yike_store_index_capacity) >= 1
        for: 1m
        labels: {severity: page}
        annotations: {summary: 'The store index is full, so further items are not offered to buyers', runbook: docs/operate/monitoring.md#yikestoreindexfilling}
      - alert: YikeCommitsAtRisk
        expr: max(yike_database_commits_at_risk) == 1
        for: 10m
        labels: {severity: warn}
        annotations: {summary: 'PostgreSQL can lose commits that it has acknowledged', runbook: docs/operate/monitoring.md#yikecommitsatrisk}
      - alert: YikeCommitsLost
        expr: max by (service) (yike_database_lost_commits) == 1
        labels: {severity: page}
        annotations: {summary: 'The database of {{ $labels.service }} was restored, or lost commits in a failover', runbook: docs/operate/monitoring.md#yikecommitslost}

  # PostgreSQL (CloudNativePG or postgres_exporter), RabbitMQ, Redis and their disks.
  # A metric with a new prefix must be added to the pattern in deploy/helm/yike/templates/monitoring.yaml.
  - name: yike-engines
    rules:
      - alert: YikeEngineDown
        expr: |
          up{job=~"yike-(postgresql|rabbitmq|queues|redis|node)"} == 0
            or cnpg_collector_up == 0 or pg_up == 0 or redis_up == 0
        for: 2m
        labels: {severity: page}
        annotations: {summary: '{{ $labels.job }} at {{ $labels.instance }} is down or unreachable', runbook: docs/operate/monitoring.md#yikeenginedown}
      - alert: YikeDiskFilling
        expr: |
          node_filesystem_avail_bytes{fstype=~"ext.|xfs|btrfs|zfs"} / node_filesystem_size_bytes < 0.2
            or kubelet_volume_stats_available_bytes / kubelet_volume_stats_capacity_bytes < 0.2
        for: 15m
        labels: {severity: warn}
        annotations: {summary: '{{ or $labels.persistentvolumeclaim $labels.mountpoint }} has {{ $value | humanizePercentage }} free space', runbook: docs/operate/monitoring.md#yikediskfilling}
      - alert: YikeDiskAlmostFull
        expr: |
          node_filesystem_avail_bytes{fstype=~"ext.|xfs|btrfs|zfs"} / node_filesystem_size_bytes < 0.05
            or kubelet_volume_stats_available_bytes / kubelet_volume_stats_capacity_bytes < 0.05
            or predict_linear(node_filesystem_avail_bytes{fstype=~"ext.|xfs|btrfs|zfs"}[1h], 4 * 3600) < 0
              and node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.4
            or predict_linear(kubelet_volume_stats_available_bytes[1h], 4 * 3600) < 0
              and kubelet_volume_stats_available_bytes / kubelet_volume_stats_capacity_bytes < 0.4
        for: 5m
        labels: {severity: page}
        annotations: {summary: '{{ or $labels.persistentvolumeclaim $labels.mountpoint }} has less than 5% free space, or will be full within four hours', runbook: docs/operate/monitoring.md#yikediskfilling}
      - alert: YikeStandbyMissing
        # Standbys keep inactive copies of the slots, so only those of the primary count.
        expr: |
          cnpg_pg_replication_slots_active == 0 and on (instance) cnpg_pg_replication_in_recovery == 0
            or pg_replication_slots_active == 0 unless on (instance) pg_replication_is_replica == 1
        for: 5m
        labels: {severity: page}
        annotations: {summary: 'No standby uses the replication slot {{ $labels.slot_name }}', runbook: docs/operate/monitoring.md#yikestandbymissing}
      - alert: YikeStandbyLags
        expr: cnpg_pg_replication_lag > 60 or pg_stat_replication_pg_wal_lsn_diff > 256 * 1024 * 1024
        for: 5m
        labels: {severity: warn}
        annotations: {summary: 'A PostgreSQL standby is more than a minute or 256 MiB behind the primary', runbook: docs/operate/monitoring.md#yikestandbylags}
      - alert: YikeWalArchiveFails
        expr: |
          increase(cnpg_pg_stat_archiver_failed_count[10m]) > 0
              and increase(cnpg_pg_stat_archiver_archived_count[10m]) == 0
            or increase(pg_stat_archiver_failed_count[10m]) > 0
              and increase(pg_stat_archiver_archived_count[10m]) == 0
        for: 5m
        labels: {severity: page}
        annotations: {summary: 'PostgreSQL at {{ $labels.instance }} cannot archive its WAL', runbook: docs/operate/monitoring.md#yikewalarchivefails}
      - alert: YikeBackupOld
        expr: |
          time() - max(
            yike_backup_last_success_timestamp_seconds > 0
              or barman_cloud_cloudnative_pg_io_last_available_backup_timestamp > 0
          ) > 26 * 3600
        for: 10m
        labels: {severity: page}
        annotations: {summary: 'The last backup is {{ $value | humanizeDuration }} old', runbook: docs/operate/monitoring.md#yikebackupold}
      - alert: YikeBackupMissing
        expr: |
          absent(yike_backup_last_success_timestamp_seconds > 0)
            and absent(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp > 0)
        for: 26h
        labels: {severity: warn}
        annotations: {summary: 'No backup has been recorded', runbook: docs/operate/monitoring.md#yikebackupold}
      - alert: YikeQueueBacklog
        expr: max by (queue) (rabbitmq_detailed_queue_messages{queue=~"yike[.].*", queue!~".*[.]dlq"}) > 1000
        for: 5m
        labels: {severity: warn}
        annotations: {summary: '{{ $value }} messages wait in {{ $labels.queue }}', runbook: docs/operate/monitoring.md#yikequeuebacklog}
      - alert: YikeQueueUnconsumed
        expr: |
          max by (queue) (rabbitmq_detailed_queue_messages{queue=~"yike[.].*", queue!~".*[.]dlq"}) > 0
            and max by (queue) (rabbitmq_detailed_queue_consumers) == 0
        for: 5m
        labels: {severity: page}
        annotations: {summary: '{{ $labels.queue }} has messages but no consumer', runbook: docs/operate/monitoring.md#yikequeuebacklog}
      - alert: YikeDeadLetterQueue
        expr: max by (queue) (rabbitmq_detailed_queue_messages{queue=~"yike[.].*[.]dlq"}) > 0
        labels: {severity: page}
        annotations: {summary: '{{ $value }} unprocessed messages are in {{ $labels.queue }}', runbook: docs/operate/monitoring.md#yikedeadletterqueue}
      - alert: YikeBrokerAlarm
        expr: rabbitmq_alarms_free_disk_space_watermark == 1 or rabbitmq_alarms_memory_used_watermark == 1
        for: 1m
        labels: {severity: page}
        annotations: {summary: 'RabbitMQ at {{ $labels.instance }} is short of disk or memory and blocks publishers', runbook: docs/operate/monitoring.md#yikebrokeralarm}
      - alert: YikeBrokerNodeMissing
        expr: max(rabbitmq_unreachable_cluster_peers_count) > 0
        for: 5m
        labels: {severity: page}
        annotations: {summary: '{{ $value }} nodes of the RabbitMQ cluster are unreachable', runbook: docs/operate/monitoring.md#yikebrokernodemissing}
      - alert: YikeRedisFilling
        expr: redis_memory_used_bytes / (redis_memory_max_bytes > 0) > 0.8
        for: 5m
        labels: {severity: warn}
        annotations: {summary: 'Redis at {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its maxmemory', runbook: docs/operate/monitoring.md#yikeredisfilling}
      - alert: YikeRedisReplicaDetached
        expr: redis_master_link_up == 0
        for: 5m
        labels: {severity: warn}
        annotations: {summary: 'The Redis replica at {{ $labels.instance }} is not connected to its primary', runbook: docs/operate/monitoring.md#yikeredisreplicadetached}
