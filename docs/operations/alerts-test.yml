# Each alert fires for what it is about, and stays silent while all is well: promtool test rules alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: all is well on two nodes
    interval: 1m
    input_series:
      - {series: 'outbox_oldest_age_seconds{channel="orders", instance="a"}', values: '0+1x120'}
      - {series: 'outbox_backlog{channel="orders", instance="a"}', values: '20000-100x120'}
      - {series: 'outbox_breaker_open{channel="orders", instance="a"}', values: '0x120'}
      - {series: 'outbox_stores_failing{instance="a"}', values: '0x120'}
      - {series: 'outbox_quarantine{channel="orders", instance="a"}', values: '0x120'}
      - {series: 'outbox_blocked_aggregates{channel="orders", instance="a"}', values: '5x120'}
      - {series: 'outbox_publish_failures_total{channel="orders", kind="TimeoutException"}', values: '0+30x120'}
      - {series: 'outbox_events_rejected_total{reason="payload"}', values: '3x120'}
      - {series: 'outbox_channel_paused{channel="orders", instance="a"}', values: '0x120'}
      - {series: 'outbox_consumer_paused{channel="orders", consumer="billing"}', values: '0x120'}
      - {series: 'outbox_events_captured_total{channel="orders", instance="a"}', values: '0+600x120'}
      - {series: 'outbox_consumer_failing{consumer="billing"}', values: '0x120'}
      - {series: 'outbox_consumer_circuit_open{channel="orders", consumer="billing"}', values: '0x100 1x4 0x15'}
      - {series: 'outbox_consumer_stopping_calls{channel="orders", consumer="billing", instance="a"}', values: '0x120'}
      - {series: 'outbox_consumer_retry_age_seconds{channel="orders"}', values: '30x120'}
      - {series: 'outbox_consumer_slow_calls{channel="orders", consumer="billing"}', values: '0x120'}
      - {series: 'outbox_consumer_lag_seconds_sum{channel="orders", consumer="billing"}', values: '0+5x120'}
      - {series: 'outbox_consumer_lag_seconds_count{channel="orders", consumer="billing"}', values: '0+10x120'}
      - {series: 'outbox_inbox_deliveries{consumer="billing", kind="processed"}', values: '0+100x120'}
      - {series: 'outbox_consumer_receiving{channel="orders", instance="a"}', values: '1x120'}
      - {series: 'outbox_consumer_records_lost_total{channel="orders", instance="a"}', values: '0x120'}
    alert_rule_test:
      - {eval_time: 110m, alertname: OutboxEventsAreLate}
      - {eval_time: 110m, alertname: OutboxNobodyPublishes}
      - {eval_time: 110m, alertname: OutboxBacklogGrows}
      - {eval_time: 110m, alertname: OutboxChannelIsDown}
      - {eval_time: 110m, alertname: OutboxStoreFails}
      - {eval_time: 110m, alertname: OutboxEventInQuarantine}
      - {eval_time: 110m, alertname: OutboxAggregatesStandStill}
      - {eval_time: 110m, alertname: OutboxPublishFailures}
      - {eval_time: 110m, alertname: OutboxEventsRefused}
      - {eval_time: 110m, alertname: OutboxChannelPausedForLong}
      - {eval_time: 110m, alertname: OutboxConsumerPausedForLong}
      - {eval_time: 110m, alertname: OutboxLogIsKept}
      - {eval_time: 110m, alertname: OutboxConsumerFails}
      - {eval_time: 105m, alertname: OutboxConsumerCircuitIsOpen}
      - {eval_time: 110m, alertname: OutboxConsumerIsStopped}
      - {eval_time: 110m, alertname: OutboxConsumerMissesEvents}
      - {eval_time: 110m, alertname: OutboxConsumerIsSlow}
      - {eval_time: 110m, alertname: OutboxConsumerIsStalled}
      - {eval_time: 110m, alertname: OutboxConsumerLags}
      - {eval_time: 110m, alertname: OutboxConsumerIsNotReceiving}
      - {eval_time: 110m, alertname: OutboxConsumerLostRecords}
  - name: nothing is well
    interval: 1m
    input_series:
      - {series: 'outbox_oldest_age_seconds{channel="orders", instance="a"}', values: '0+60x120'}
      - {series: 'outbox_backlog{channel="orders", instance="a"}', values: '0+1000x120'}
      - {series: 'outbox_backlog{channel="orders", instance="b"}', values: '0+1000x120'}
      - {series: 'outbox_breaker_open{channel="orders", instance="a"}', values: '1x120'}
      - {series: 'outbox_stores_failing{instance="a"}', values: '2x120'}
      - {series: 'outbox_quarantine{channel="orders", instance="a"}', values: '1x120'}
      - {series: 'outbox_blocked_aggregates{channel="orders", instance="a"}', values: '500x120'}
      - {series: 'outbox_publish_failures_total{channel="orders", kind="TimeoutException"}', values: '0+120x120'}
      - {series: 'outbox_events_rejected_total{reason="payload"}', values: '0+1x120'}
      - {series: 'outbox_channel_paused{channel="invoices", instance="a"}', values: '1x120'}
      - {series: 'outbox_consumer_paused{channel="invoices", consumer="mailer"}', values: '1x120'}
      - {series: 'outbox_consumer_circuit_open{channel="orders", consumer="billing"}', values: '1x120'}
      - {series: 'outbox_consumer_stopping_calls{channel="orders", consumer="billing", instance="a"}', values: '10x120'}
      - {series: 'outbox_events_captured_total{channel="payments", instance="a"}', values: '0+600x120'}
      - {series: 'outbox_log_retained_bytes{instance="a"}', values: '0+1000000000x120'}
      - {series: 'outbox_consumer_failing{consumer="billing"}', values: '1x120'}
      - {series: 'outbox_consumer_retry_age_seconds{channel="orders"}', values: '0+60x120'}
      - {series: 'outbox_consumer_slow_calls{channel="orders", consumer="billing"}', values: '1x120'}
      - {series: 'outbox_consumer_lag_seconds_sum{channel="orders", consumer="billing"}', values: '0+4000x120'}
      - {series: 'outbox_consumer_lag_seconds_count{channel="orders", consumer="billing"}', values: '0+10x120'}
      - {series: 'outbox_inbox_deliveries{consumer="billing", kind="gap"}', values: '0+1x120'}
      - {series: 'outbox_consumer_receiving{channel="orders", instance="a"}', values: '0x120'}
      - {series: 'outbox_consumer_records_lost_total{channel="orders", instance="a"}', values: '0+1x120'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 110m
        exp_samples:
          - {labels: '{alertname="OutboxEventsAreLate"}', value: 1}
          - {labels: '{alertname="OutboxNobodyPublishes"}', value: 1}
          - {labels: '{alertname="OutboxBacklogGrows"}', value: 1}
          - {labels: '{alertname="OutboxChannelIsDown"}', value: 1}
          - {labels: '{alertname="OutboxStoreFails"}', value: 1}
          - {labels: '{alertname="OutboxEventInQuarantine"}', value: 1}
          - {labels: '{alertname="OutboxAggregatesStandStill"}', value: 1}
          - {labels: '{alertname="OutboxPublishFailures"}', value: 1}
          - {labels: '{alertname="OutboxEventsRefused"}', value: 1}
          - {labels: '{alertname="OutboxChannelPausedForLong"}', value: 1}
          - {labels: '{alertname="OutboxConsumerPausedForLong"}', value: 1}
          - {labels: '{alertname="OutboxLogIsKept"}', value: 1}
          - {labels: '{alertname="OutboxConsumerFails"}', value: 1}
          - {labels: '{alertname="OutboxConsumerCircuitIsOpen"}', value: 1}
          - {labels: '{alertname="OutboxConsumerIsStopped"}', value: 1}
          - {labels: '{alertname="OutboxConsumerMissesEvents"}', value: 1}
          - {labels: '{alertname="OutboxConsumerIsSlow"}', value: 1}
          - {labels: '{alertname="OutboxConsumerIsStalled"}', value: 1}
          - {labels: '{alertname="OutboxConsumerLags"}', value: 1}
          - {labels: '{alertname="OutboxConsumerIsNotReceiving"}', value: 1}
          - {labels: '{alertname="OutboxConsumerLostRecords"}', value: 1}
    alert_rule_test:
      - eval_time: 110m
        alertname: OutboxEventInQuarantine
        exp_alerts:
          - exp_labels: {channel: orders, severity: warning}
            exp_annotations:
              summary: "orders has quarantined events. Retry, repair or discard them."
              runbook_url: "docs/operations/runbook.md#poison-event"
  - name: a channel does not receive, and has neither a lag nor a failed call to show for it
    interval: 1m
    input_series:
      - {series: 'outbox_consumer_receiving{channel="unreachable", instance="a"}', values: '0x10 1x10'}
      - {series: 'outbox_consumer_receiving{channel="on-one-node", instance="a"}', values: '1x20'}
      - {series: 'outbox_consumer_receiving{channel="on-one-node", instance="b"}', values: '0x10 1x10'}
      - {series: 'outbox_consumer_receiving{channel="restarted", instance="a"}', values: '1x3 0 0 1x15'}
    promql_expr_test:
      - expr: count by (channel) (ALERTS{alertname="OutboxConsumerIsNotReceiving", alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{channel="unreachable"}', value: 1}
          - {labels: '{channel="on-one-node"}', value: 1}
    alert_rule_test:
      - {eval_time: 12m, alertname: OutboxConsumerIsNotReceiving}
  - name: records are lost while a node runs, or before its first scrape
    interval: 1m
    input_series:
      - {series: 'outbox_consumer_records_lost_total{channel="running", instance="a"}', values: '0x70 30x100'}
      - {series: 'outbox_consumer_records_lost_total{channel="starting", instance="a"}', values: '_x70 30x100'}
      - {series: 'outbox_consumer_records_lost_total{channel="long-ago", instance="a"}', values: '30x170'}
    promql_expr_test:
      - expr: count by (channel) (ALERTS{alertname="OutboxConsumerLostRecords", alertstate="firing"})
        eval_time: 75m
        exp_samples:
          - {labels: '{channel="running"}', value: 1}
          - {labels: '{channel="starting"}', value: 1}
    alert_rule_test:
      - {eval_time: 140m, alertname: OutboxConsumerLostRecords}
  - name: a pause makes no event late, until ten minutes after its end, and hides nothing elsewhere
    interval: 1m
    input_series:
      - {series: 'outbox_channel_paused{channel="orders@billing", job="shop"}', values: '1x30 0x30'}
      - {series: 'outbox_oldest_age_seconds{channel="orders@billing", job="shop"}', values: '0+60x30 1800x7 0x22'}
      - {series: 'outbox_channel_paused{channel="orders@shipping", job="shop"}', values: '0x60'}
      - {series: 'outbox_oldest_age_seconds{channel="orders@shipping", job="shop"}', values: '0+60x60'}
      - {series: 'outbox_channel_paused{channel="orders", job="shop"}', values: '0x60'}
      - {series: 'outbox_oldest_age_seconds{channel="orders", job="shop"}', values: '0+60x60'}
      - {series: 'outbox_channel_paused{channel="invoices", job="shop"}', values: '1x30 0x30'}
      - {series: 'outbox_oldest_age_seconds{channel="invoices", job="shop"}', values: '0+60x60'}
      - {series: 'outbox_channel_paused{channel="mails", job="shop"}', values: '1x60'}
      - {series: 'outbox_oldest_age_seconds{channel="mails", job="shop"}', values: '0+60x60'}
      - {series: 'outbox_channel_paused{channel="mails", job="crm"}', values: '0x60'}
      - {series: 'outbox_oldest_age_seconds{channel="mails", job="crm"}', values: '0+60x60'}
    promql_expr_test:
      - expr: count by (channel) (ALERTS{alertname="OutboxEventsAreLate", alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{channel="orders@shipping"}', value: 1}
          - {labels: '{channel="orders"}', value: 1}
          - {labels: '{channel="mails"}', value: 1}
      - expr: count by (channel) (ALERTS{alertname="OutboxEventsAreLate", alertstate="firing"})
        eval_time: 36m
        exp_samples:
          - {labels: '{channel="orders@shipping"}', value: 1}
          - {labels: '{channel="orders"}', value: 1}
          - {labels: '{channel="mails"}', value: 1}
      - expr: count by (channel) (ALERTS{alertname="OutboxEventsAreLate", alertstate="firing"})
        eval_time: 45m
        exp_samples:
          - {labels: '{channel="orders@shipping"}', value: 1}
          - {labels: '{channel="orders"}', value: 1}
          - {labels: '{channel="mails"}', value: 1}
          - {labels: '{channel="invoices"}', value: 1}
  - name: a channel that a pause has disconnected raises no alert, unlike one that should receive meanwhile
    interval: 1m
    input_series:
      - {series: 'outbox_consumer_receiving{channel="queue", job="shop", instance="shop-1"}', values: '0x20'}
      - {series: 'outbox_consumer_paused{channel="queue", consumer="billing", job="shop", instance="shop-1"}', values: '1x20'}
      - {series: 'outbox_consumer_paused{channel="queue", consumer="shipping", job="shop", instance="shop-1"}', values: '0x20'}
      - {series: 'outbox_consumer_receiving{channel="own-loopback", job="shop", instance="shop-1"}', values: '0x20'}
      - {series: 'outbox_consumer_paused{channel="own", consumer="billing", job="shop", instance="shop-1"}', values: '1x20'}
      - {series: 'outbox_breaker_open{channel="own", job="shop", instance="shop-1"}', values: '0x20'}
      - {series: 'outbox_consumer_receiving{channel="resumed", job="shop", instance="shop-1"}', values: '0x20'}
      - {series: 'outbox_consumer_paused{channel="resumed", consumer="billing", job="shop", instance="shop-1"}', values: '1x10 0x10'}
      - {series: 'outbox_consumer_receiving{channel="parks", job="shop", instance="shop-1"}', values: '0x20'}
      - {series: 'outbox_consumer_paused{channel="parks", consumer="billing", job="shop", instance="shop-1"}', values: '1x20'}
      - {series: 'outbox_breaker_open{channel="parks@billing", job="shop", instance="shop-1"}', values: '0x20'}
      - {series: 'outbox_breaker_open{channel="parks@shipping", job="shop", instance="shop-1"}', values: '0x20'}
      - {series: 'outbox_consumer_receiving{channel="parks-own-loopback", job="shop", instance="shop-1"}', values: '0x20'}
      - {series: 'outbox_consumer_paused{channel="parks-own", consumer="billing", job="shop", instance="shop-1"}', values: '1x20'}
      - {series: 'outbox_breaker_open{channel="parks-own@billing", job="shop", instance="shop-1"}', values: '0x20'}
      - {series: 'outbox_consumer_receiving{channel="shared", job="shop", instance="shop-1"}', values: '0x20'}
      - {series: 'outbox_consumer_paused{channel="shared", consumer="billing", job="shop", instance="shop-1"}', values: '1x20'}
      - {series: 'outbox_consumer_receiving{channel="shared", job="crm", instance="crm-1"}', values: '0x20'}
      - {series: 'outbox_consumer_receiving{channel="other", job="shop", instance="shop-1"}', values: '0x20'}
      - {series: 'outbox_consumer_paused{channel="other", consumer="billing", job="shop", instance="shop-1"}', values: '0x20'}
    promql_expr_test:
      - expr: count by (channel) (ALERTS{alertname="OutboxConsumerIsNotReceiving", alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - {labels: '{channel="parks"}', value: 1}
          - {labels: '{channel="parks-own-loopback"}', value: 1}
          - {labels: '{channel="shared"}', value: 1}
          - {labels: '{channel="other"}', value: 1}
      - expr: count by (channel) (ALERTS{alertname="OutboxConsumerIsNotReceiving", alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{channel="parks"}', value: 1}
          - {labels: '{channel="parks-own-loopback"}', value: 1}
          - {labels: '{channel="shared"}', value: 1}
          - {labels: '{channel="other"}', value: 1}
          - {labels: '{channel="resumed"}', value: 1}
  - name: the failures from before a pause raise no alert, unlike those of a consumer that is still called
    interval: 1m
    input_series:
      - {series: 'outbox_consumer_failing{consumer="billing"}', values: '1x20'}
      - {series: 'outbox_consumer_paused{channel="orders", consumer="billing"}', values: '1x20'}
      - {series: 'outbox_consumer_circuit_open{channel="orders", consumer="billing"}', values: '1x20'}
      - {series: 'outbox_consumer_failing{consumer="shipping"}', values: '1x20'}
      - {series: 'outbox_consumer_paused{channel="orders", consumer="shipping"}', values: '0x20'}
      - {series: 'outbox_consumer_circuit_open{channel="orders", consumer="shipping"}', values: '1x20'}
      - {series: 'outbox_consumer_failing{consumer="mailer"}', values: '1x20'}
      - {series: 'outbox_consumer_paused{channel="orders", consumer="mailer"}', values: '1x20'}
      - {series: 'outbox_consumer_circuit_open{channel="orders", consumer="mailer"}', values: '1x20'}
      - {series: 'outbox_consumer_paused{channel="invoices", consumer="mailer"}', values: '0x20'}
      - {series: 'outbox_consumer_circuit_open{channel="invoices", consumer="mailer"}', values: '1x20'}
      - {series: 'outbox_consumer_failing{consumer="listener"}', values: '1x20'}
    promql_expr_test:
      - expr: count by (consumer) (ALERTS{alertname="OutboxConsumerFails", alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{consumer="shipping"}', value: 1}
          - {labels: '{consumer="mailer"}', value: 1}
          - {labels: '{consumer="listener"}', value: 1}
      - expr: count by (channel, consumer) (ALERTS{alertname="OutboxConsumerCircuitIsOpen", alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{channel="orders", consumer="shipping"}', value: 1}
          - {labels: '{channel="invoices", consumer="mailer"}', value: 1}
  - name: the events of a renamed channel are reported once for all nodes, but not another application's restart
    interval: 1m
    input_series:
      - {series: 'outbox_unserved_events{instance="a"}', values: '0 9x3 0x4 5x9 0x5'}
      - {series: 'outbox_unserved_events{instance="b"}', values: '0 9x3 0x4 5x9 0x5'}
    alert_rule_test:
      - {eval_time: 4m, alertname: OutboxChannelHasNoRelay}
      - eval_time: 17m
        alertname: OutboxChannelHasNoRelay
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "5 events are overdue on channels that no relay has, or are parked for a consumer that no node runs. 'outboxctl status' names them."
              runbook_url: "docs/operations/runbook.md#backlog"
      - {eval_time: 22m, alertname: OutboxChannelHasNoRelay}
  - name: a stopped consumer is reported with its calls and the node to restart, unless it is paused
    interval: 1m
    input_series:
      - {series: 'outbox_consumer_stopping_calls{channel="orders", consumer="billing", instance="a"}', values: '0x10'}
      - {series: 'outbox_consumer_stopping_calls{channel="orders", consumer="billing", instance="b"}', values: '10x10'}
      - {series: 'outbox_consumer_stopping_calls{channel="orders", consumer="mailer", instance="b"}', values: '10x10'}
      - {series: 'outbox_consumer_paused{channel="orders", consumer="mailer", instance="b"}', values: '1x10'}
    alert_rule_test:
      - {eval_time: 1m, alertname: OutboxConsumerIsStopped}
      - eval_time: 5m
        alertname: OutboxConsumerIsStopped
        exp_alerts:
          - exp_labels: {severity: critical, channel: orders, consumer: billing, instance: b}
            exp_annotations:
              summary: "billing on orders is stopped by 10 calls that do not return. Restart b."
              runbook_url: "docs/operations/runbook.md#a-consumer-is-stopped"
  - name: one event keeps failing among healthy traffic, until an operator discards it
    interval: 1m
    input_series:
      # Each of its calls hangs for a minute, so the fifth attempt ends only in the seventh minute.
      - {series: 'outbox_failing_events{channel="orders@billing", instance="a"}', values: '0x6 1x23 0x10'}
      - {series: 'outbox_failing_events{channel="orders@billing", instance="b"}', values: '0x7 1x22 0x10'}
      - {series: 'outbox_channel_paused{channel="orders@billing", instance="a"}', values: '0x40'}
      # A brief outage, and a paused consumer.
      - {series: 'outbox_failing_events{channel="orders@mailer", instance="a"}', values: '0x7 3 3 0x30'}
      - {series: 'outbox_failing_events{channel="orders@shipping", instance="a"}', values: '1x40'}
      - {series: 'outbox_channel_paused{channel="orders@shipping", instance="a"}', values: '1x40'}
    alert_rule_test:
      - eval_time: 9m
        alertname: OutboxEventKeepsFailing
        exp_alerts:
          - exp_labels: {severity: warning, channel: orders@billing}
            exp_annotations:
              summary: "orders@billing has events that keep failing, or that no running node takes. 'outboxctl status' says which."
              runbook_url: "docs/operations/runbook.md#poison-event"
      - {eval_time: 31m, alertname: OutboxEventKeepsFailing}
  - name: one of two WARs stops, and is reported until it runs again, also after a day
    interval: 5m
    input_series:
      - {series: 'outbox_consumer_paused{job="shop", instance="a", channel="orders", consumer="billing"}', values: '0 stale'}
      - {series: 'outbox_stores_failing{job="shop", instance="a"}', values: '0x302'}
      - {series: 'outbox_consumer_missing{job="shop", instance="a", channel="orders", consumer="billing"}', values: '0 1x299 0 0'}
    alert_rule_test:
      - {eval_time: 7m, alertname: OutboxConsumerIsNotRunning}
      - eval_time: 9m
        alertname: OutboxConsumerIsNotRunning
        exp_alerts:
          - exp_labels: {severity: critical, channel: orders, consumer: billing}
            exp_annotations:
              summary: "No node runs billing on orders any more."
              runbook_url: "docs/operations/runbook.md#no-node-runs-a-consumer"
      - eval_time: 25h
        alertname: OutboxConsumerIsNotRunning
        exp_alerts:
          - exp_labels: {severity: critical, channel: orders, consumer: billing}
            exp_annotations:
              summary: "No node runs billing on orders any more."
              runbook_url: "docs/operations/runbook.md#no-node-runs-a-consumer"
      - {eval_time: 25h6m, alertname: OutboxConsumerIsNotRunning}
  - name: a service in a crash loop is reported, although it is sometimes scraped
    interval: 1m
    input_series:
      - {series: 'outbox_consumer_paused{job="billing", instance="a", channel="orders", consumer="billing"}', values: '0 stale 0 stale 0 stale 0'}
      - {series: 'outbox_consumer_missing{job="billing", instance="a", channel="orders", consumer="billing"}', values: '0 stale 0 stale 0 stale 0'}
      - {series: 'outbox_consumer_missing{job="shop", instance="b", channel="orders", consumer="billing"}', values: '1x6'}
    alert_rule_test:
      - eval_time: 6m
        alertname: OutboxConsumerIsNotRunning
        exp_alerts:
          - exp_labels: {severity: critical, channel: orders, consumer: billing}
            exp_annotations:
              summary: "No node runs billing on orders any more."
              runbook_url: "docs/operations/runbook.md#no-node-runs-a-consumer"
  - name: a consumer's new name, a switch to another job and a restart are not reported
    interval: 1m
    input_series:
      - {series: 'outbox_consumer_paused{job="pods", instance="a", channel="orders", consumer="totals"}', values: '0x5 stale'}
      - {series: 'outbox_consumer_paused{job="pods", instance="b", channel="orders", consumer="totals-2"}', values: '_x5 0x15'}
      - {series: 'outbox_consumer_missing{job="pods", instance="b", channel="orders", consumer="totals-2"}', values: '_x5 0x15'}
      - {series: 'outbox_consumer_paused{job="blue", instance="c", channel="orders", consumer="billing"}', values: '0x5 stale'}
      - {series: 'outbox_consumer_paused{job="green", instance="d", channel="orders", consumer="billing"}', values: '_x5 0x15'}
      - {series: 'outbox_consumer_missing{job="green", instance="d", channel="orders", consumer="billing"}', values: '_x5 0x15'}
      - {series: 'outbox_consumer_missing{job="green", instance="d", channel="orders", consumer="mailer"}', values: '_x13 1 1 1 0x4'}
    alert_rule_test:
      - {eval_time: 15m, alertname: OutboxConsumerIsNotRunning}
  - name: missed events are reported until they have been delivered, also if only one node knows of them
    interval: 1m
    input_series:
      - {series: 'outbox_missed_events{channel="orders", instance="a"}', values: '0 1x5 0x5'}
      - {series: 'outbox_missed_events{channel="orders", instance="b"}', values: '0x12'}
    alert_rule_test:
      - {eval_time: 2m, alertname: OutboxEventsWereMissed}
      - eval_time: 4m
        alertname: OutboxEventsWereMissed
        exp_alerts:
          - exp_labels: {severity: critical, channel: orders}
            exp_annotations:
              summary: "Consumers have missed events of orders. 'outboxctl status' says why, and how to deliver them. After a release this alert ends with the catch-up, or a day after the last missed event."
              runbook_url: "docs/operations/runbook.md#events-were-missed"
      - {eval_time: 8m, alertname: OutboxEventsWereMissed}
  - name: a possible rename warns, and pages nobody
    interval: 1m
    input_series:
      - {series: 'outbox_missed_events{channel="orders", instance="a"}', values: '0x9'}
      - {series: 'outbox_possibly_missed_events{channel="orders", instance="a"}', values: '0 1x5 0x3'}
    alert_rule_test:
      - {eval_time: 2m, alertname: OutboxEventsMayBeMissed}
      - {eval_time: 4m, alertname: OutboxEventsWereMissed}
      - eval_time: 4m
        alertname: OutboxEventsMayBeMissed
        exp_alerts:
          - exp_labels: {severity: warning, channel: orders}
            exp_annotations:
              summary: "A new consumer has missed events of orders, unless it is an old one renamed. 'outboxctl status' names both, and says when this alert ends."
              runbook_url: "docs/operations/runbook.md#events-were-missed"
      - {eval_time: 8m, alertname: OutboxEventsMayBeMissed}
  - name: different destinations are reported if they outlast a rolling move, until the wrong node stops
    interval: 1m
    input_series:
      - {series: 'outbox_destination_conflicts{channel="orders", instance="a"}', values: '0 1x9 0x8 1x19 0x5'}
    alert_rule_test:
      - {eval_time: 10m, alertname: OutboxDestinationsDiffer}
      - eval_time: 36m
        alertname: OutboxDestinationsDiffer
        exp_alerts:
          - exp_labels: {severity: critical, channel: orders}
            exp_annotations:
              summary: "Nodes publish orders to different destinations. 'outboxctl nodes' names them."
              runbook_url: "docs/operations/runbook.md#nodes-publish-to-different-destinations"
      - {eval_time: 41m, alertname: OutboxDestinationsDiffer}
