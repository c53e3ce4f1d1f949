# An Alertmanager configuration for the rules in alerts.yaml. Replace the receiver with your own. To extend an existing
# configuration, copy `routes` and `inhibit_rules` into it.
route:
  receiver: on-call
  routes:
    # One notification lists all queues that have the same problem. A queue that joins it, or a level that rises, is
    # sent at the next `group_interval`.
    - matchers: ['alertname =~ "Holdfast.+"']
      group_by: [namespace, hf_namespace, alertname]
      # The alerts of one outage can start a scrape apart, and Prometheus scrapes once a minute by default.
      group_wait: 75s
      group_interval: 5m
      routes:
        - matchers: ['kind != ""']
          group_by: [namespace, hf_namespace, kind]

# The rules already leave out the duplicates that would outlast their cause. These findings end with theirs.
inhibit_rules:
  - source_matchers: ['alertname = "HoldfastFinding"', 'kind =~ "no_worker|lease_expired"']
    target_matchers: ['alertname = "HoldfastFinding"', 'kind = "worker_silent"']
    equal: [namespace, hf_namespace]
  - source_matchers: ['alertname = "HoldfastFinding"', 'kind = "store_full"']
    target_matchers: ['alertname = "HoldfastFinding"', 'kind =~ "store_nearly_full|history_shortened"']
    equal: [namespace, hf_namespace]

receivers:
  - name: on-call
    webhook_configs:
      - url: http://127.0.0.1:5001/alerts
        send_resolved: true
