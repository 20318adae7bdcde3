# Prometheus alert rules. Prefix each runbook_url with the address of your copy of this repository.
groups:
  - name: ee-outbox
    rules:
      # Events that wait for a pause are not late, and get ten minutes to drain after it.
      - alert: OutboxEventsAreLate
        expr: max by (channel) (outbox_oldest_age_seconds unless max_over_time(outbox_channel_paused[10m]) > 0) > 300
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Events of {{ $labels.channel }} have been waiting for more than five minutes."
          runbook_url: "docs/operations/runbook.md#backlog"
      # Leave it out where an external reader publishes.
      - alert: OutboxNobodyPublishes
        expr: >
          sum by (channel) (rate(outbox_events_captured_total[5m])) > 0
          unless max by (channel) (outbox_oldest_age_seconds) >= 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Events of {{ $labels.channel }} are being stored, but no relay is running or can reach the database."
          runbook_url: "docs/operations/runbook.md#backlog"
      - alert: OutboxBacklogGrows
        expr: max by (channel) (outbox_backlog) > 10000 and max by (channel) (deriv(outbox_backlog[10m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.channel }} has a growing backlog: events are stored faster than they are published."
          runbook_url: "docs/operations/runbook.md#backlog"
      - alert: OutboxChannelIsDown
        expr: max by (channel) (outbox_breaker_open) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Channel {{ $labels.channel }} is unavailable."
          runbook_url: "docs/operations/runbook.md#outage"
      - alert: OutboxStoreFails
        expr: max(outbox_stores_failing) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} of the tenants' databases cannot be used; their events are not published."
          runbook_url: "docs/operations/runbook.md#a-tenants-database-fails"
      - alert: OutboxChannelHasNoRelay
        expr: max(outbox_unserved_events) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} events are overdue on channels that no relay has, or are parked for a consumer that no node runs. 'outboxctl status' names them."
          runbook_url: "docs/operations/runbook.md#backlog"
      # A poison event is retried for a day before it is quarantined.
      - alert: OutboxEventKeepsFailing
        expr: max by (channel) (outbox_failing_events unless outbox_channel_paused > 0) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.channel }} has events that keep failing, or that no running node takes. 'outboxctl status' says which."
          runbook_url: "docs/operations/runbook.md#poison-event"
      - alert: OutboxEventInQuarantine
        expr: max by (channel) (outbox_quarantine) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.channel }} has quarantined events. Retry, repair or discard them."
          runbook_url: "docs/operations/runbook.md#poison-event"
      - alert: OutboxAggregatesStandStill
        expr: max by (channel) (outbox_blocked_aggregates) > 100
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "More than 100 aggregates of {{ $labels.channel }} are blocked by failed events or by rollout."
          runbook_url: "docs/operations/runbook.md#poison-event"
      - alert: OutboxPublishFailures
        expr: sum by (channel, kind) (rate(outbox_publish_failures_total[5m])) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.channel }}: more than one send per second fails with {{ $labels.kind }}."
          runbook_url: "docs/operations/runbook.md#outage"
      - alert: OutboxEventsRefused
        expr: sum by (reason) (increase(outbox_events_rejected_total[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "Events were rejected by fire or append: {{ $labels.reason }}."
          runbook_url: "docs/operations/runbook.md#application-errors"
      - alert: OutboxChannelPausedForLong
        expr: max by (channel) (outbox_channel_paused) > 0
        for: 1h
        labels: {severity: info}
        annotations:
          summary: "An operator has paused {{ $labels.channel }} for more than an hour."
          runbook_url: "docs/operations/runbook.md#backlog"
      - alert: OutboxConsumerPausedForLong
        expr: max by (channel, consumer) (outbox_consumer_paused) > 0
        for: 1h
        labels: {severity: info}
        annotations:
          summary: "An operator has paused {{ $labels.consumer }} on {{ $labels.channel }} for more than an hour."
          runbook_url: "docs/operations/runbook.md#backlog"
      - alert: OutboxLogIsKept
        expr: max(outbox_log_retained_bytes) > 5e9
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "PostgreSQL retains {{ $value | humanize1024 }}B of WAL for the outbox replication slot."
          runbook_url: "docs/operations/runbook.md#lost-replication-slot"
      # A consumer that is paused on all its channels keeps the outcome of its last call.
      - alert: OutboxConsumerFails
        expr: max by (consumer) (outbox_consumer_failing unless min without (channel) (outbox_consumer_paused) > 0) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.consumer }} fails or hangs; its connector may have stopped."
          runbook_url: "docs/operations/runbook.md#application-errors"
      - alert: OutboxConsumerCircuitIsOpen
        expr: max by (channel, consumer) (outbox_consumer_circuit_open unless outbox_consumer_paused > 0) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The circuit breaker of {{ $labels.consumer }} on {{ $labels.channel }} has been open for five minutes; its failed events wait."
          runbook_url: "docs/operations/runbook.md#a-consumers-service-is-down"
      - alert: OutboxConsumerIsStopped
        expr: max by (instance, channel, consumer) (outbox_consumer_stopping_calls unless outbox_consumer_paused > 0) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.consumer }} on {{ $labels.channel }} is stopped by {{ $value }} calls that do not return. Restart {{ $labels.instance }}."
          runbook_url: "docs/operations/runbook.md#a-consumer-is-stopped"
      - alert: OutboxConsumerMissesEvents
        expr: sum by (consumer) (increase(outbox_inbox_deliveries{kind=~"gap|inversion"}[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.consumer }} receives events out of order."
          runbook_url: "docs/operations/runbook.md#application-errors"
      - alert: OutboxConsumerIsSlow
        expr: sum by (channel, consumer) (outbox_consumer_slow_calls) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.consumer }} has had slow or hanging calls on {{ $labels.channel }} for five minutes."
          runbook_url: "docs/operations/runbook.md#slow-or-hanging-consumer"
      - alert: OutboxConsumerIsStalled
        expr: max by (channel) (outbox_consumer_retry_age_seconds) > 300
        labels: {severity: warning}
        annotations:
          summary: "A message of {{ $labels.channel }} has been failing or waiting for five minutes, and holds back later ones."
          runbook_url: "docs/operations/runbook.md#a-consumer-keeps-asking-to-wait"
      - alert: OutboxConsumerLags
        expr: >
          sum by (channel, consumer) (rate(outbox_consumer_lag_seconds_sum[5m]))
          / sum by (channel, consumer) (rate(outbox_consumer_lag_seconds_count[5m])) > 300
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.consumer }} processes the events of {{ $labels.channel }} more than five minutes late."
          runbook_url: "docs/operations/runbook.md#slow-or-hanging-consumer"
      # A pause disconnects a JMS or RabbitMQ channel, unless that parks. The application's relays then publish a channel
      # such as orders@billing. The label "consumed" is "orders" for both of these and for orders-loopback.
      - alert: OutboxConsumerIsNotReceiving
        expr: >
          min by (channel) (
            label_replace(outbox_consumer_receiving, "consumed", "$1", "channel", "(.+?)(-loopback)?")
            unless on (job, instance, consumed) (
              label_replace(outbox_consumer_paused > 0, "consumed", "$1", "channel", "(.+?)(-loopback)?")
              unless on (job, consumed) label_replace(outbox_breaker_open, "consumed", "$1", "channel", "(.+?)(-loopback)?@[^@]+")
            )
          ) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "On at least one node, {{ $labels.channel }} receives nothing from its broker, or from some of its partitions."
          runbook_url: "docs/operations/runbook.md#a-consumer-receives-nothing"
      # The other nodes on the consumer's tables report this. For a service without any node, alert on Prometheus's "up".
      - alert: OutboxConsumerIsNotRunning
        expr: max by (channel, consumer) (outbox_consumer_missing) > 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "No node runs {{ $labels.consumer }} on {{ $labels.channel }} any more."
          runbook_url: "docs/operations/runbook.md#no-node-runs-a-consumer"
      # A rolling move to another broker or topic looks the same while it lasts.
      - alert: OutboxDestinationsDiffer
        expr: max by (channel) (outbox_destination_conflicts) > 0
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: "Nodes publish {{ $labels.channel }} to different destinations. 'outboxctl nodes' names them."
          runbook_url: "docs/operations/runbook.md#nodes-publish-to-different-destinations"
      - alert: OutboxEventsWereMissed
        expr: max by (channel) (outbox_missed_events) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Consumers have missed events of {{ $labels.channel }}. 'outboxctl status' says why, and how to deliver them. After a release this alert ends with the catch-up, or a day after the last missed event."
          runbook_url: "docs/operations/runbook.md#events-were-missed"
      # A release has removed one consumer and added another. Nothing is missing if that was a rename.
      - alert: OutboxEventsMayBeMissed
        expr: max by (channel) (outbox_possibly_missed_events) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A new consumer has missed events of {{ $labels.channel }}, unless it is an old one renamed. 'outboxctl status' names both, and says when this alert ends."
          runbook_url: "docs/operations/runbook.md#events-were-missed"
      # A node usually finds a loss as it starts, so the counter's first sample may be above 0 and show no increase.
      - alert: OutboxConsumerLostRecords
        expr: >
          sum by (channel) (
            increase(outbox_consumer_records_lost_total[1h]) > 0
            or (outbox_consumer_records_lost_total > 0 unless outbox_consumer_records_lost_total offset 1h)
          )
        labels: {severity: critical}
        annotations:
          summary: "The broker has deleted records before {{ $labels.channel }} read them."
          runbook_url: "docs/operations/runbook.md#records-lost-to-retention"
