spring:
  application:
    name: webhook-service
  config:
    import: classpath:yike-kit.yaml
---
# A separate document, so that it overrides the imported file.
server:
  port: ${YIKE_PORT:8087}

yike:
  events:
    # An event waits for the events that identify its recipients. Nothing depends on it, so it can outwait an outage.
    park-for: 6h
    # An order causes about sixteen events here, and no step of it waits for them.
    gather-for: 500ms
    consumes:
      - organisation.retired.v1
      - store.moved.v1
      - store.owner_left.v1
      - store.listed.v1
      - order.placed.v1
      - order.authorised.v1
      - order.offered.v1
      - booking.charged.v1
      - booking.due_soon.v1
      - booking.worker_departed.v1
      - booking.corrected.v1
      - booking.refunded.v1
      - booking.damage_reported.v1
      - medicine.given.v1
      - medicine.recalled.v1
      - cell.hold_expired.v1
      - cell.hold_granted.v1
      - cell.hold_refused.v1
      - cell.hold_released.v1
      - cell.opened.v1
      - order.locker_choice_wanted.v1
      - order.redirected.v1
      - order.changed_to_pickup.v1
      - order.passed_on.v1
      - order.pickup_moved.v1
      - order.postponed.v1
      - order.accepted.v1
      - order.ready.v1
      - order.completed.v1
      - order.cancelled.v1
      - order.unfulfilled.v1
      - order.returned.v1
      - order.refunded.v1
      - round.closed.v1
      - store.offer_made.v1
      - store.offer_reminded.v1
      - store.offer_accepted.v1
      - store.offer_declined.v1
      - store.offer_expired.v1
      - store.routing_failed.v1
      - store.order_ready.v1
      - store.counter_reserved.v1
      - delivery.created.v1
      - delivery.offered.v1
      - delivery.assigned.v1
      - delivery.unassigned.v1
      - delivery.at_pickup.v1
      - delivery.picked_up.v1
      - delivery.at_dropoff.v1
      - delivery.delivered.v1
      - delivery.returning.v1
      - delivery.corrected.v1
      - delivery.returned.v1
      - delivery.cancelled.v1
      - delivery.courier_wanted.v1
      - delivery.no_courier.v1
      - delivery.incident_raised.v1
      - delivery.incident_resolved.v1
      - resident.erased.v1
      - sandbox.told.v1
      - recycling.weigh_in_credited.v1
      - recycling.weigh_in_held.v1
      - recycling.weigh_in_reviewed.v1
      - recycling.weigh_in_corrected.v1
      - recycling.route_changed.v1
      - recycling.pickup_booked.v1
      - recycling.pickup_changed.v1
      - recycling.pickup_reminded.v1
      - recycling.pickup_expired.v1
      - recycling.pickup_cancelled.v1
      - recycling.pickup_collected.v1
      - recycling.pickup_corrected.v1
      - recycling.pickup_not_collected.v1
      - booking.held.v1
      - booking.offered.v1
      - booking.requested.v1
      - booking.refused.v1
      - booking.delayed.v1
      - booking.waiting_ended.v1
      - booking.code_not_sent.v1
      - booking.confirmed.v1
      - booking.changed.v1
      - booking.started.v1
      - booking.completed.v1
      - booking.cancelled.v1
      - booking.expired.v1
      - booking.no_show.v1
      - booking.overdue.v1
      - booking.reminded.v1
      - outlet.doubted.v1
      - project.changed.v1
      - circle.graded.v1
      - application.decided.v1
      - claim.declined.v1
      - account.order_adjusted.v1
      - account.booking_adjusted.v1
      - refund.due.v1
      - wish.answered.v1
  security:
    public-paths:
      - /v1/public-announcements
      - /v1/announcement-opt-outs
  webhook:
    public-url: ${YIKE_PUBLIC_URL:${yike.security.issuer}}
    keep-for: 30d
    place-every: 1s
    endpoints-per-party: 100
    secrets-per-endpoint: 5
    targets:
      http: ${YIKE_WEBHOOK_HTTP:false}
      allowed-networks: ${YIKE_WEBHOOK_ALLOWED_NETWORKS:}
    sending:
      at-once: 512
      at-once-per-endpoint: 4
      database-at-once: 4
      careful-after: 5
      poll-every: 1s
      lease: 60s
      resolve-within: 3s
      connect-within: 3s
      silent-for: 10s
      all-within: 15s
      largest-answer: 16KB
    retrying:
      first-pause: 5s
      longest-pause: 24h
      jitter-percent: 20
      # Covers a weekend. It is below disable-after, so the endpoint is still enabled for the last attempt.
      give-up-after: 72h
      longest-retry-after: 24h
      disable-after: 4d
    resending:
      per-second: 20
      at-once: 10000
      backlog: 1h
  notifications:
    at-once: 16
    devices-per-user: 20
    keep-subscriptions-for: 365d
    sms-per-person-and-day: 10
    sms-per-client-and-day: 1000
    sms-per-store-and-day: 10
    digest-every: 1h
    announcements-per-minute: 600
    # Half of the daily quota of a service account, so that order notifications keep the rest.
    wechat-announcements-per-day: 50000
    email-announcements-per-day: 300
    smtp:
      host: ${YIKE_SMTP_HOST:}
      port: ${YIKE_SMTP_PORT:}
      user: ${YIKE_SMTP_USER:}
      password: ${YIKE_SMTP_PASSWORD:}
      from: ${YIKE_SMTP_FROM:}
      security: ${YIKE_SMTP_SECURITY:}
    yilianyun:
      url: ${YIKE_YILIANYUN_URL:}
      client-id: ${YIKE_YILIANYUN_CLIENT_ID:}
      secret: ${YIKE_YILIANYUN_SECRET:}
  messages:
    aliyun:
      url: ${YIKE_ALIYUN_URL:}
      key-id: ${YIKE_ALIYUN_KEY_ID:}
      secret: ${YIKE_ALIYUN_SECRET:}
      sign-name: ${YIKE_ALIYUN_SIGN_NAME:}
    wechat:
      url: ${YIKE_WECHAT_URL:}
      app: ${YIKE_WECHAT_APP:}
      secret: ${YIKE_WECHAT_SECRET:}
    push:
      private-key: ${YIKE_PUSH_PRIVATE_KEY:}
      contact: ${YIKE_PUSH_CONTACT:}
