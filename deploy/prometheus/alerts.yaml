# Each alert carries its advice as Markdown, in English and in Chinese. Alerts with the same cause share it.
# The runbooks in docs/operate/monitoring.md are generated from it: ./yike test AlertReferenceTest -Dyike.write=true
# ./yike up --exit and the Kubernetes drill check that the metrics in this file exist, also those in the advice.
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
        annotations:
          summary: '{{ $labels.service }} is down or unreachable'
          runbook: docs/operate/monitoring.md#yikeservicedown
          description: |
            A service is not running or does not respond. No accepted order is lost: events wait in the outbox or the
            broker, and deadlines are stored in the database.

            1. Read the end of the service's log.
            2. Check the database and the broker.
            3. Restart the service. With two instances of each service,
               [the other one serves meanwhile](docs/operate/scaling.md#when-an-instance-dies).
          description_zh: |
            某个服务没有运行或没有响应。已受理的订单不会丢失：事件在发件箱或队列中等待，到期任务存在数据库里。

            1. 查看该服务最后的日志。
            2. 检查数据库和消息队列。
            3. 重启该服务。每个服务运行两个实例时，[另一个实例会继续提供服务](docs/zh/operate/scaling.md#一个实例崩溃时)。
      - alert: YikeOrdersStuck
        expr: max by (status) (yike_orders_oldest_seconds{status=~"placed|offered"}) > 900
        for: 2m
        labels: {severity: page}
        annotations:
          summary: 'An order has been in status {{ $labels.status }} for more than 15 minutes'
          runbook: docs/operate/monitoring.md#yikeordersstuck
          description: |
            An order has been `placed` or `offered` for 15 minutes. The deadlines for its payment (60 s) and for finding
            a store (10 min) should have ended it. The time counts from when the order was placed. For an order that is
            paid online it counts from the payment, and for one with a time slot from the slot's start.

            1. Check whether `YikeDeadlinesLate` or `YikeEventsWait` fires too. They are the usual causes.
            2. With an operator's token, read `GET /v1/orders/{id}/events` and `GET /v1/orders/{id}/routing`.
            3. Check the [dead letters](docs/operate/monitoring.md#dead-letters) of order-service and store-service.
          description_zh: |
            有订单停在 `placed` 或 `offered` 已达 15 分钟。正常情况下，支付时限（60 秒）和选店时限（10 分钟）早该结束它。在线支付的订单从付款时算起。
            预约订单从预约时段开始时算起。

            1. 先看有没有 `YikeDeadlinesLate` 和 `YikeEventsWait`，多数情况由它们引起。
            2. 用运营人员令牌查看 `GET /v1/orders/{id}/events` 和 `GET /v1/orders/{id}/routing`。
            3. 检查 order-service 和 store-service 的[死信](docs/zh/operate/monitoring.md#死信)。
      - alert: YikeDeadlinesLate
        expr: max by (service, kind) (yike_deadline_lateness_seconds_max) > 15
        for: 2m
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.service }} runs {{ $labels.kind }} deadlines more than 15 seconds late'
          runbook: docs/operate/monitoring.md#yikedeadlineslate
          description: |
            A service runs its timers, such as the end of an offer, more than 15 seconds late. They are rows of its
            table `deadline`, and every instance runs those that are due. Either the database is slow, or no instance
            was running. Check `YikeConnectionsShort`.
          description_zh: |
            到期任务（如派单超时）的触发延迟了 15 秒以上，原因是数据库慢或没有实例在运行。
            这些任务存在服务的 `deadline` 表中，每个实例都会执行已到期的任务。
            请检查 `YikeConnectionsShort`。
      - alert: YikeEventsWait
        expr: max by (service) (yike_outbox_age_seconds) > 60
        for: 1m
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.service }} has outbox events that are unpublished after more than a minute'
          runbook: docs/operate/monitoring.md#yikeeventswait
          description: &YikeEventsWait |
            The outbox cannot publish events to the broker. `YikeOutboxGrows` has the same cause. Nothing is lost, and
            the backlog is published in order once the broker recovers.

            1. Check the broker, and run `rabbitmq-diagnostics alarms`. A memory or disk alarm blocks publishing.
            2. If only one event is stuck, read the column `outbox_event.last_error` in the service's database.
          description_zh: &YikeEventsWait-zh |
            发件箱无法向消息队列发布事件，`YikeOutboxGrows` 的原因相同。数据不会丢失，但后续步骤都会延迟。

            1. 确认消息队列在运行，并运行 `rabbitmq-diagnostics alarms`。内存或磁盘告警会阻塞发布。
            2. 只有一条事件卡住时，查看该服务数据库中的 `outbox_event.last_error`。

            消息队列恢复后，积压的事件会自动发布，同一业务对象的事件保持原有顺序。
      - alert: YikeOutboxGrows
        expr: max by (service) (yike_outbox_pending) > 10000
        labels: {severity: warn}
        annotations:
          summary: '{{ $value }} unpublished events in the outbox of {{ $labels.service }}'
          runbook: docs/operate/monitoring.md#yikeeventswait
          description: *YikeEventsWait
          description_zh: *YikeEventsWait-zh
      - alert: YikeEventsParked
        expr: max by (service) (yike_inbox_parked) > 200
        for: 5m
        labels: {severity: warn}
        annotations:
          summary: '{{ $value }} out-of-order events are parked in {{ $labels.service }} until earlier events arrive'
          runbook: docs/operate/monitoring.md#yikeeventsparked
          description: |
            Many events wait for an earlier event or a retry. They become dead letters after `yike.events.park-for`: ten
            minutes in most services, one hour in city-service, and six hours in webhook-service. Look for a service for
            which `YikeEventsWait` fires, or for a queue without a consumer.
          description_zh: |
            大量事件在等待前序事件或等待重试。
            超过 `yike.events.park-for` 后它们会成为死信：多数服务是十分钟，city-service 是一小时，webhook-service 是六小时。
            请查找触发了 `YikeEventsWait` 的生产方，或没有消费者的队列。
      - alert: YikeDeadLetters
        expr: max by (service) (yike_inbox_dead_letters) > 0
        labels: {severity: warn}
        annotations:
          summary: '{{ $value }} dead letters in {{ $labels.service }}'
          runbook: docs/operate/monitoring.md#yikedeadletters
          description: &YikeDeadLetters |
            A service could not process an event, even after retries. See
            [Dead letters](docs/operate/monitoring.md#dead-letters).

            `YikeDeadLettersGrow` fires for more than five new ones in ten minutes, which points to a bug in a release.
            Roll that release back first, then replay the events.
          description_zh: &YikeDeadLetters-zh |
            某个服务重试后仍无法处理一条事件，见[死信](docs/zh/operate/monitoring.md#死信)。
            十分钟内新增超过五条时会触发 `YikeDeadLettersGrow`，这通常说明某个版本有缺陷，请先回滚，再重放。
      - alert: YikeDeadLettersGrow
        expr: max by (service) (delta(yike_inbox_dead_letters[10m])) > 5
        labels: {severity: page}
        annotations:
          summary: 'Dead letters in {{ $labels.service }} increased by more than 5 in 10 minutes'
          runbook: docs/operate/monitoring.md#yikedeadletters
          description: *YikeDeadLetters
          description_zh: *YikeDeadLetters-zh
      - alert: YikeBreakerOpen
        expr: max by (service, name) (resilience4j_circuitbreaker_state{state="open"}) == 1
        for: 1m
        labels: {severity: warn}
        annotations:
          summary: 'Circuit breaker {{ $labels.name }} of {{ $labels.service }} is open'
          runbook: docs/operate/monitoring.md#yikebreakeropen
          description: |
            Something that a service calls is failing or slow, so a circuit breaker has stopped the calls. The alert
            names the breaker. Check what it protects. The calls resume by themselves.

            | breaker | effect while it is open |
            |---|---|
            | `store-service` | Quotes fail with 503. Orders are still accepted |
            | `routing-engine` | Travel times are estimated from the straight line |
            | `payment-provider` | Payments by token wait until their deadline |
            | `checkout-PROVIDER` | New online payments at that provider fail, and its refunds wait |
            | `lock-provider` | Door codes are sent later |
            | `object-store` | Requests for photos fail with 503 |
            | `address-provider` | The address search uses only the city's own data |
            | `redis` | dispatch-service continues without its index of couriers' positions |
          description_zh: |
            某个依赖故障或太慢，熔断器已停止调用它。告警中有熔断器的名称，请检查对应的依赖。依赖恢复后，调用会自动恢复。

            | 熔断器 | 熔断期间的影响 |
            |---|---|
            | `store-service` | 报价返回 503，订单仍可受理 |
            | `routing-engine` | 路上时间改按直线估算 |
            | `payment-provider` | 令牌支付一直等到时限结束 |
            | `checkout-PROVIDER` | 无法在该支付机构发起新的在线支付，退款会推迟 |
            | `lock-provider` | 开门密码推迟下发 |
            | `object-store` | 照片请求返回 503 |
            | `address-provider` | 地址搜索只用本市自己的数据 |
            | `redis` | dispatch-service 不使用骑手位置索引，继续运行 |
      - alert: YikeConnectionsShort
        expr: max by (service) (hikaricp_connections_pending) > 5
        for: 1m
        labels: {severity: warn}
        annotations:
          summary: '{{ $value }} threads of {{ $labels.service }} are waiting for a database connection'
          runbook: docs/operate/monitoring.md#yikeconnectionsshort
          description: |
            Requests wait for a database connection. Look for slow statements in `pg_stat_activity`. If there are none,
            raise the pool size, `YIKE_DB_POOL`. PostgreSQL's
            [`max_connections`](docs/operate/scaling.md#database-connections) must cover the pools of all instances.
          description_zh: |
            请求在等待数据库连接。先在 `pg_stat_activity` 中查找慢语句；没有慢语句，再调大连接池 `YIKE_DB_POOL`。
            PostgreSQL 的 `max_connections` 不能小于所有实例的连接池之和。
      - alert: YikeErrors
        expr: |
          sum by (service) (rate(http_server_requests_seconds_count{status="500"}[5m]))
            / sum by (service) (rate(http_server_requests_seconds_count[5m])) > 0.01
        for: 5m
        labels: {severity: page}
        annotations:
          summary: 'More than 1% of the responses of {{ $labels.service }} have status 500'
          runbook: docs/operate/monitoring.md#yikeerrors
          description: |
            Over 1 % of a service's responses have status 500, which means a bug in Yike. To find the stack trace,
            search the log for the `requestId` of such a response.
          description_zh: |
            某个服务超过 1% 的响应是 500，这一定是一刻的缺陷。用响应中的 `requestId` 搜索日志，可以找到异常堆栈。
      - alert: YikeUnfulfilled
        expr: |
          sum(rate(yike_outbox_events_total{type="order.unfulfilled.v1"}[15m]))
            / sum(rate(yike_outbox_events_total{type="order.placed.v1"}[15m])) > 0.1
        for: 15m
        labels: {severity: warn}
        annotations:
          summary: More than 10% of orders are unfulfilled because no store accepts them
          runbook: docs/operate/monitoring.md#yikeunfulfilled
          description: |
            Over 10 % of orders find no store. `GET /v1/unmet-demand` shows what residents wanted, where, and why they
            did not get it. Typical causes are a chain whose stores are closed, stock that was not entered, or no
            courier nearby.
          description_zh: |
            超过 10% 的订单找不到门店。`GET /v1/unmet-demand` 列出居民想买什么、在哪里、为什么没买到。
            常见原因是连锁停业、库存没有录入，或附近没有骑手。
      - alert: YikeWebhooksLate
        expr: max(yike_webhook_due_age_seconds) > 120
        for: 5m
        labels: {severity: warn}
        annotations:
          summary: Webhook deliveries are sent more than two minutes late
          runbook: docs/operate/monitoring.md#yikewebhookslate
          description: |
            Webhooks are being sent more than two minutes late.

            1. Check webhook-service and its database.
            2. Look for the outcome `timeout` in `yike_webhook_calls_seconds_count`. Slow endpoints can use up the
               concurrent calls: 4 per endpoint, and 512 per instance.
            3. Pause a slow endpoint with `POST /v1/webhook-endpoints/{id}/pause`, or add an instance.
          description_zh: |
            Webhook 的推送延迟了两分钟以上。

            1. 确认 webhook-service 在运行，并且它的数据库不慢。
            2. 查看 `yike_webhook_calls_seconds_count` 中结果为 `timeout` 的调用。响应慢的推送地址会占满并发额度：每个地址 4 个，每个实例 512 个。
            3. 用 `POST /v1/webhook-endpoints/{id}/pause` 暂停有问题的地址，或增加实例。
      - alert: YikeWebhooksGivenUp
        expr: sum(increase(yike_webhook_deliveries_total{outcome="given_up"}[1h])) > 0
        labels: {severity: warn}
        annotations:
          summary: '{{ $value }} webhook deliveries failed permanently after all retries'
          runbook: docs/operate/monitoring.md#yikewebhooksgivenup
          description: |
            A webhook endpoint failed for 72 hours, so its owner has missed events. Find it with
            `GET /v1/webhook-deliveries?state=failed`. Its owner can
            [poll for the events or have them resent](docs/integrate/webhooks.md#retries). After four days of failures,
            Yike disables the endpoint.
          description_zh: |
            某个推送地址连续 72 小时失败，接收方漏收了事件。用 `GET /v1/webhook-deliveries?state=failed` 查出是哪一个。
            接收方可以[轮询或重发](docs/zh/integrate/webhooks.md#重试)这些事件。连续失败四天后，一刻会停用该地址，
            并向其所有者发布一条事件。
      - alert: YikeRefundsStuck
        expr: max by (service) (yike_refunds_stuck) > 0
        labels: {severity: warn}
        annotations:
          summary: '{{ $value }} refunds failed in {{ $labels.service }} and are still owed'
          runbook: docs/operate/monitoring.md#yikerefundsstuck
          description: |
            A provider cannot pay a refund, and the payer is still owed the money.
            [Resend it or repay by hand](docs/operate/payments.md#stuck-refunds).
          description_zh: |
            支付机构无法完成退款，款项仍欠付款人。请[重新退款或登记线下退款](docs/zh/operate/payments.md#退款失败)。
      - alert: YikeRefundsOverdue
        expr: max by (service) (yike_refunds_overdue) > 0
        labels: {severity: page}
        annotations:
          summary: '{{ $value }} refunds of {{ $labels.service }} are overdue at the provider'
          runbook: docs/operate/monitoring.md#yikerefundsoverdue
          description: |
            A provider has not accepted a refund for an hour, although Yike retries it every minute. Later refunds of
            the same payment wait for it.

            1. Read the field `failure` in `GET /v1/services/{service}/refunds?state=due`, for the service that the
               alert names.
            2. Fix the cause, which is usually a low balance or a wrong key. The next retry then succeeds.

            The alert also fires if an accepted refund is still pending after three days (`state=accepted`). Look it up
            in the provider's console. At Stripe, top up the balance. Do not repay by hand, because the provider may
            still pay.
          description_zh: |
            退款每分钟重试一次，但支付机构已有一小时未受理。同一笔支付的后续退款也会因此推迟。

            1. 查看 `GET /v1/services/{service}/refunds?state=due` 中的 `failure`，或在日志中搜索退款单号。
            2. 排除原因，通常是余额不足或密钥有误。之后的重试会自动成功。

            已受理的退款三天后仍未完成（`state=accepted`）也会触发此告警。请在商户平台上查看，使用 Stripe 时请补足余额。
            不要人工退款，因为支付机构仍可能退出这笔钱。
      - alert: YikeCheckoutsUndecided
        expr: max by (service) (yike_checkouts_undecided) > 0
        labels: {severity: page}
        annotations:
          summary: '{{ $value }} checkouts of {{ $labels.service }} have no result an hour after their deadline'
          runbook: docs/operate/monitoring.md#yikecheckoutsundecided
          description: |
            An hour after a checkout's deadline, the provider has still not said whether it was paid. Read the service's
            log, and check the connection to the provider and the keys. The service keeps querying the provider, and
            refunds the payment if it finds one.
          description_zh: |
            支付单截止一小时后，支付机构仍未确认它是否已付款。请检查网络连接和密钥，原因见日志。服务会继续查询，查到已付款则自动退款。
      - alert: YikeWrongAmountPaid
        expr: max by (service) (yike_checkouts_wrong_amount) > 0
        labels: {severity: page}
        annotations:
          summary: 'A checkout of {{ $labels.service }} was paid with another amount'
          runbook: docs/operate/monitoring.md#yikewrongamountpaid
          description: |
            A provider reported a payment with another amount than Yike requested. The payment does not count, and Yike
            refunds it in full. Find its reference in the log, and check whether another application uses the same
            merchant account and references.
          description_zh: |
            支付机构返回的金额与请求的金额不符。该笔支付不生效，并会全额退回。请在日志中找到商户订单号，检查是否有其他系统共用该商户号和单号。
      - alert: YikeBillDiffers
        expr: max by (service) (yike_bills_differences) > 0
        labels: {severity: warn}
        annotations:
          summary: '{{ $value }} differences between {{ $labels.service }} and the bills of its providers'
          runbook: docs/operate/monitoring.md#yikebilldiffers
          description: |
            A provider's [daily bill](docs/operate/payments.md#the-daily-bill) differs from Yike's payments or refunds,
            and the next day's bill did not settle the difference. Look up each reference in the provider's console. The
            alert ends a week after the bill's day.
          description_zh: |
            [支付机构的账单](docs/zh/operate/payments.md#每日对账)与系统中的支付或退款不一致，次日的对账单也未能消除差异。请在支付机构后台逐笔核对。若刚恢复过备份，请在后台退回系统中没有的支付。告警在账单日一周后结束。
      - alert: YikeBillMissing
        expr: max by (service) (yike_bills_missing) > 0
        labels: {severity: warn}
        annotations:
          summary: '{{ $labels.service }} cannot fetch a bill that is more than a day late'
          runbook: docs/operate/monitoring.md#yikebillmissing
          description: |
            A provider's daily bill is over a day late. The service retries every hour. Read the reason in its log, and
            check that the account may download bills.
          description_zh: |
            对账单已延迟一天以上。服务每小时重试一次，并在日志中记录原因。请检查商户号是否有下载对账单的权限。
      - alert: YikeUnknownEvents
        expr: max by (service) (yike_inbox_unknown) > 0
        for: 1h
        labels: {severity: warn}
        annotations:
          summary: '{{ $value }} events in {{ $labels.service }} wait for a newer release'
          runbook: docs/operate/monitoring.md#yikeunknownevents
          description: |
            For an hour, a service has held events that only a newer release can process. Finish upgrading that service.
            If you have rolled back for good, [retire those event types](docs/operate/upgrade.md#unknown-event-types).
          description_zh: |
            某个服务保存着只有更新的版本才能消费的事件，已达一小时。请完成该服务的升级。如果已决定不再使用那个版本，
            请[停用这些事件类型](docs/zh/operate/upgrade.md#未知的事件类型)。
      - alert: YikeStoreIndexFilling
        expr: max(yike_store_index_items / yike_store_index_capacity) > 0.8
        for: 15m
        labels: {severity: warn}
        annotations:
          summary: 'The store index is {{ $value | humanizePercentage }} full'
          runbook: docs/operate/monitoring.md#yikestoreindexfilling
          description: &YikeStoreIndexFilling |
            Each instance of store-service keeps all items in an index, which can take half of its heap. That index is
            80 % full. `YikeStoreIndexFull` means that it is full, and buyers are not offered any items that are added
            now. [Raise](docs/operate/scaling.md#sizing) `server.memory` or the container's limit, and restart.
          description_zh: &YikeStoreIndexFilling-zh |
            每个 store-service 用一半堆内存保存全部商品，这个索引已用到 80%。出现 `YikeStoreIndexFull` 时，再新增的商品不会向顾客展示。
            请调大 `server.memory` 或 store-service 容器的内存上限，然后重启。所需大小见[容量估算](docs/zh/operate/scaling.md#容量估算)。
      - alert: YikeStoreIndexFull
        expr: max(yike_store_index_items / yike_store_index_capacity) >= 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'The store index is full, so further items are not offered to buyers'
          runbook: docs/operate/monitoring.md#yikestoreindexfilling
          description: *YikeStoreIndexFilling
          description_zh: *YikeStoreIndexFilling-zh
      - alert: YikeCommitsAtRisk
        expr: max(yike_database_commits_at_risk) == 1
        for: 10m
        labels: {severity: warn}
        annotations:
          summary: 'PostgreSQL can lose commits that it has acknowledged'
          runbook: docs/operate/monitoring.md#yikecommitsatrisk
          description: |
            PostgreSQL can lose transactions that it has confirmed: `synchronous_commit` or `fsync` is off, or none of
            its standbys is synchronous. See [Keep commits durable](docs/operate/backup.md#keep-commits-durable).
          description_zh: |
            PostgreSQL 可能丢失已确认的提交：`synchronous_commit` 或 `fsync` 被关闭，或者备库中没有一个是同步的。
            见[保证已提交的事务不丢失](docs/zh/operate/backup.md#保证已提交的事务不丢失)。
      - alert: YikeCommitsLost
        expr: max by (service) (yike_database_lost_commits) == 1
        labels: {severity: page}
        annotations:
          summary: 'The database of {{ $labels.service }} was restored, or lost commits in a failover'
          runbook: docs/operate/monitoring.md#yikecommitslost
          description: |
            A database was restored, or lost transactions in a failover. The services may now disagree with each other
            and with the payment providers.
            [Repair the city](docs/operate/backup.md#after-a-failover-that-lost-commits).
          description_zh: |
            数据库被恢复过，或者故障切换丢失了提交。各服务之间、服务与支付机构之间的数据可能不一致。
            请按[故障切换丢失事务后](docs/zh/operate/backup.md#故障切换丢失事务后)处理。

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
        annotations:
          summary: '{{ $labels.job }} at {{ $labels.instance }} is down or unreachable'
          runbook: docs/operate/monitoring.md#yikeenginedown
          description: |
            PostgreSQL, RabbitMQ, Redis or an exporter does not respond. If `/health` returns 200 and no other alert
            fires, only a replica or the exporter has stopped. Restart it soon, because the other alerts about it cannot
            fire meanwhile.
          description_zh: |
            PostgreSQL、RabbitMQ、Redis 或某个 exporter 没有响应。如果 `/health` 返回 200 且没有其他告警，说明只是某个副本或 exporter 停了。
            请尽快重启：在此期间，与它有关的其他告警都无法触发。
      - alert: YikeDiskFilling
        expr: |
          node_filesystem_avail_bytes{fstype=~"ext.|xfs|btrfs|zfs"} / node_filesystem_size_bytes < 0.2
            or kubelet_volume_stats_available_bytes / kubelet_volume_stats_capacity_bytes < 0.2
        for: 15m
        labels: {severity: warn}
        annotations:
          summary: '{{ or $labels.persistentvolumeclaim $labels.mountpoint }} has {{ $value | humanizePercentage }} free space'
          runbook: docs/operate/monitoring.md#yikediskfilling
          description: &YikeDiskFilling |
            Less than 20 % of a disk is free. `YikeDiskAlmostFull` means that less than 5 % is free, or that the disk
            will be [full](docs/operate/backup.md#when-a-disk-is-full) in four hours.

            1. Enlarge the volume. With CloudNativePG, raise `storage.size` or `walStorage.size`.
            2. If PostgreSQL's WAL grows, check `YikeWalArchiveFails` and `YikeStandbyMissing`. **Never delete files in
               `pg_wal`.**
            3. If the broker's data grows, check `YikeQueueBacklog`.
            4. Delete old backups, and the former data that `yike restore --replace` has kept.
          description_zh: &YikeDiskFilling-zh |
            磁盘剩余空间不足 20%。`YikeDiskAlmostFull` 表示不足 5%，或将在四小时内写满。

            1. 扩大存储卷。使用 CloudNativePG 时，调大 `storage.size` 或 `walStorage.size`。
            2. 如果是 PostgreSQL 的 WAL 在增长，请检查 `YikeWalArchiveFails` 和 `YikeStandbyMissing`。**不要删除 `pg_wal` 中的文件。**
            3. 如果是消息队列的数据在增长，请检查 `YikeQueueBacklog`。
            4. 删除旧备份，以及 `yike restore --replace` 保留的旧数据。

            另见[磁盘写满时](docs/zh/operate/backup.md#磁盘写满时)。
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
        annotations:
          summary: '{{ or $labels.persistentvolumeclaim $labels.mountpoint }} has less than 5% free space, or will be full within four hours'
          runbook: docs/operate/monitoring.md#yikediskfilling
          description: *YikeDiskFilling
          description_zh: *YikeDiskFilling-zh
      - alert: YikeStandbyMissing
        # Standbys keep inactive copies of the slots, so only those of the primary count.
        expr: |
          cnpg_pg_replication_slots_active == 0 and on (instance) cnpg_pg_replication_in_recovery == 0
            or pg_replication_slots_active == 0 unless on (instance) pg_replication_is_replica == 1
        for: 5m
        labels: {severity: page}
        annotations:
          summary: 'No standby uses the replication slot {{ $labels.slot_name }}'
          runbook: docs/operate/monitoring.md#yikestandbymissing
          description: |
            A PostgreSQL standby has disconnected, and the primary keeps its write-ahead log (WAL) for that standby's
            replication slot. If the last synchronous standby fails, all commits wait. The alert does not cover standbys
            without a slot.

            1. Read the standby's log, or run `kubectl cnpg status`. Restart or rebuild the standby.
            2. If it is gone for good, call `pg_drop_replication_slot` on the primary.

            Do not turn synchronous replication off to release waiting commits, unless you accept losing them in a
            failover.
          description_zh: |
            一个备库已断开，主库正在为它的复制槽保留 WAL。如果最后一个同步备库也出故障，所有提交都会等待。不使用复制槽的备库不会触发此告警。

            1. 查看备库的日志，重启或重建它。CloudNativePG 集群的状态可以用 `kubectl cnpg status` 查看。
            2. 如果不再使用该备库，请在主库上调用 `pg_drop_replication_slot`。

            不要为了放行等待中的提交而关闭同步复制，除非能接受故障切换时丢失它们。
      - alert: YikeStandbyLags
        expr: cnpg_pg_replication_lag > 60 or pg_stat_replication_pg_wal_lsn_diff > 256 * 1024 * 1024
        for: 5m
        labels: {severity: warn}
        annotations:
          summary: 'A PostgreSQL standby is more than a minute or 256 MiB behind the primary'
          runbook: docs/operate/monitoring.md#yikestandbylags
          description: |
            A standby is more than a minute or 256 MiB behind the primary, so a failover to it would take longer. To
            tell a slow network from a slow disk, compare `sent_lsn`, `flush_lsn` and `replay_lsn` in
            `pg_stat_replication`. After a large import or a migration, the standby catches up by itself.
          description_zh: |
            备库落后主库一分钟或 256 MiB 以上，切换到它会更慢。比较 `pg_stat_replication` 中的 `sent_lsn`、`flush_lsn` 和 `replay_lsn`，
            可以判断是网络慢还是磁盘慢。大批量导入或迁移结束后，备库会自行追上。
      - alert: YikeWalArchiveFails
        expr: |
          increase(cnpg_pg_stat_archiver_failed_count[10m]) > 0
              and increase(cnpg_pg_stat_archiver_archived_count[10m]) == 0
            or increase(pg_stat_archiver_failed_count[10m]) > 0
              and increase(pg_stat_archiver_archived_count[10m]) == 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: 'PostgreSQL at {{ $labels.instance }} cannot archive its WAL'
          runbook: docs/operate/monitoring.md#yikewalarchivefails
          description: |
            PostgreSQL cannot archive its WAL. A restore would lose everything since the last archived file, and the WAL
            gradually fills the disk. PostgreSQL's log gives the cause, usually an expired key or a full bucket. Once
            you fix it, archiving continues by itself.
          description_zh: |
            PostgreSQL 无法归档 WAL。此时恢复会丢失最后一个归档文件之后的全部数据，WAL 也会逐渐占满磁盘。原因见 PostgreSQL 的日志，
            通常是密钥过期或存储桶已满。排除故障后归档会自动继续。
      - alert: YikeBackupOld
        expr: |
          time() - max(
            yike_backup_last_success_timestamp_seconds > 0
              or barman_cloud_cloudnative_pg_io_last_available_backup_timestamp > 0
          ) > 26 * 3600
        for: 10m
        labels: {severity: page}
        annotations:
          summary: 'The last backup is {{ $value | humanizeDuration }} old'
          runbook: docs/operate/monitoring.md#yikebackupold
          description: &YikeBackupOld |
            The last successful backup is over 26 hours old. `YikeBackupMissing` means that no backup is recorded at
            all.

            1. Read the output of your scheduled `yike backup`. With CloudNativePG, run `kubectl describe backups`.
            2. Fix the cause, and [back up](docs/operate/backup.md#back-up) now.
            3. If you back up by other means, end your job with `SELECT record_backup(now())` in one service's database.
          description_zh: &YikeBackupOld-zh |
            上一次成功的备份已超过 26 小时。`YikeBackupMissing` 表示没有任何备份记录。

            1. 查看定时任务中 `yike backup` 的输出；使用 CloudNativePG 时运行 `kubectl describe backups`。
            2. 排除故障，并立即[备份](docs/zh/operate/backup.md#备份)。
            3. 如果用其他方式备份，请在备份任务的最后，在一刻的任一数据库中执行 `SELECT record_backup(now())`。
      - alert: YikeBackupMissing
        expr: |
          absent(yike_backup_last_success_timestamp_seconds > 0)
            and absent(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp > 0)
        for: 26h
        labels: {severity: warn}
        annotations:
          summary: 'No backup has been recorded'
          runbook: docs/operate/monitoring.md#yikebackupold
          description: *YikeBackupOld
          description_zh: *YikeBackupOld-zh
      - alert: YikeQueueBacklog
        expr: max by (queue) (rabbitmq_detailed_queue_messages{queue=~"yike[.].*", queue!~".*[.]dlq"}) > 1000
        for: 5m
        labels: {severity: warn}
        annotations:
          summary: '{{ $value }} messages wait in {{ $labels.queue }}'
          runbook: docs/operate/monitoring.md#yikequeuebacklog
          description: &YikeQueueBacklog |
            Over 1,000 messages wait in a queue of the broker. `YikeQueueUnconsumed` means that a queue has messages but
            no consumer. No message is lost, but the service after which the queue is named processes them late. The
            queues `yike.events.telemetry` and `yike.events.sensors` belong to recycling-service.

            **Do not purge the queue.** A backlog drains by itself once the service works again.

            1. Read the service's log. It stops consuming while its database is unavailable.
            2. Check `YikeConnectionsShort`. If the CPU is the limit, add an instance.
          description_zh: &YikeQueueBacklog-zh |
            某个队列积压了 1,000 条以上的消息。`YikeQueueUnconsumed` 表示某个队列有消息却没有消费者。消息不会丢失，但与队列同名的服务会延迟处理。
            `yike.events.telemetry` 和 `yike.events.sensors` 两个队列由 recycling-service 消费。

            1. 确认该服务在运行，并查看日志。数据库不可用时，它会暂停消费。
            2. 检查 `YikeConnectionsShort` 和该服务的 CPU。如果瓶颈是 CPU，请增加实例。

            **不要清空队列**。故障或恢复之后的积压会自行消化。
      - alert: YikeQueueUnconsumed
        expr: |
          max by (queue) (rabbitmq_detailed_queue_messages{queue=~"yike[.].*", queue!~".*[.]dlq"}) > 0
            and max by (queue) (rabbitmq_detailed_queue_consumers) == 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.queue }} has messages but no consumer'
          runbook: docs/operate/monitoring.md#yikequeuebacklog
          description: *YikeQueueBacklog
          description_zh: *YikeQueueBacklog-zh
      - alert: YikeDeadLetterQueue
        expr: max by (queue) (rabbitmq_detailed_queue_messages{queue=~"yike[.].*[.]dlq"}) > 0
        labels: {severity: page}
        annotations:
          summary: '{{ $value }} unprocessed messages are in {{ $labels.queue }}'
          runbook: docs/operate/monitoring.md#yikedeadletterqueue
          description: |
            RabbitMQ delivered a message 1,000 times without success, and then moved it to a `.dlq` queue. Either the
            message crashes the service, or the service could not write to its database for many hours. The service has
            no record of such a message, so it is not among its [dead letters](docs/operate/monitoring.md#dead-letters).

            1. Find the cause in the service's log, and fix it.
            2. [Move the messages back](docs/operate/monitoring.md#messages-in-a-dead-letter-queue) to their queue. The
               service ignores those that it has already processed.
          description_zh: |
            RabbitMQ 重新投递一条消息 1,000 次后，把它移进了 `.dlq` 队列。这与服务自己的[死信](docs/zh/operate/monitoring.md#死信)不同：服务中没有这条消息的任何记录。
            可能是这条消息导致服务崩溃，也可能是服务连续许多小时无法写入数据库。

            1. 在该服务的日志中找到原因并排除。
            2. 把消息[移回原队列](docs/zh/operate/monitoring.md#死信队列中的消息)。已处理过的消息会被服务忽略。
      - alert: YikeBrokerAlarm
        expr: rabbitmq_alarms_free_disk_space_watermark == 1 or rabbitmq_alarms_memory_used_watermark == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'RabbitMQ at {{ $labels.instance }} is short of disk or memory and blocks publishers'
          runbook: docs/operate/monitoring.md#yikebrokeralarm
          description: |
            A RabbitMQ node lacks disk or memory, so the whole cluster blocks publishing, and events wait in the
            outboxes. Run `rabbitmq-diagnostics alarms`, and give that node more disk or memory. Publishing then resumes
            by itself.
          description_zh: |
            某个 RabbitMQ 节点的磁盘或内存不足，整个集群因此阻塞发布，事件在发件箱中等待。运行 `rabbitmq-diagnostics alarms`，
            为该节点增加磁盘或内存。之后发布会自动恢复。
      - alert: YikeBrokerNodeMissing
        expr: max(rabbitmq_unreachable_cluster_peers_count) > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: '{{ $value }} nodes of the RabbitMQ cluster are unreachable'
          runbook: docs/operate/monitoring.md#yikebrokernodemissing
          description: |
            A node of the RabbitMQ cluster is unreachable. Quorum queues work with two nodes of three, but stop if
            another fails. Run `rabbitmqctl cluster_status`, and restart the missing node. Do not restart any other node
            until it is back.
          description_zh: |
            RabbitMQ 集群中有节点失联。三个节点剩两个时仲裁队列仍可工作，再坏一个就会停止。运行 `rabbitmqctl cluster_status`，
            重启失联的节点。在它恢复之前，不要重启其他节点。
      - alert: YikeRedisFilling
        expr: redis_memory_used_bytes / (redis_memory_max_bytes > 0) > 0.8
        for: 5m
        labels: {severity: warn}
        annotations:
          summary: 'Redis at {{ $labels.instance }} uses {{ $value | humanizePercentage }} of its maxmemory'
          runbook: docs/operate/monitoring.md#yikeredisfilling
          description: |
            Redis uses over 80 % of `maxmemory`. When it is full, logins and token refreshes fail. Raise `maxmemory` and
            the container's memory limit, or shorten `yike.gateway.session.life`. Keep `maxmemory-policy noeviction`,
            because evicting keys would log people out.
          description_zh: |
            Redis 已用到 `maxmemory` 的 80% 以上。写满后，登录和令牌刷新都会失败。请调大 `maxmemory` 和容器的内存上限，
            或缩短 `yike.gateway.session.life`。请保持 `maxmemory-policy noeviction`，因为淘汰数据会让用户掉线。
      - alert: YikeRedisReplicaDetached
        expr: redis_master_link_up == 0
        for: 5m
        labels: {severity: warn}
        annotations:
          summary: 'The Redis replica at {{ $labels.instance }} is not connected to its primary'
          runbook: docs/operate/monitoring.md#yikeredisreplicadetached
          description: |
            A Redis replica is not connected to its primary, so a [failover](docs/operate/scaling.md#during-a-failover)
            could lose sessions. Check the replica's log, its password for the primary, and the network.
          description_zh: |
            Redis 副本与主节点断开，此时[故障切换](docs/zh/operate/scaling.md#故障切换期间)可能丢失会话。请检查副本的日志、它连接主节点的密码和网络。
