# Alert rules for Prometheus. What each means and what to do first: docs/operations.md. The numbers are a beginning: set them to what your users may wait.
#
# `hf_namespace` is the Holdfast namespace. On Kubernetes, `namespace` is the namespace of the pod, and grouping by
# it keeps environments apart. Elsewhere both labels have the same value.
groups:
  - name: holdfast
    rules:
      - alert: HoldfastNotScraped
        expr: absent(holdfast_store_up)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Prometheus hears of no process with Holdfast"

      - alert: HoldfastStoreAway
        expr: min by (namespace, hf_namespace, store) (holdfast_store_up) == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "The {{ $labels.store }} store of {{ $labels.hf_namespace }} does not answer some process"

      - alert: HoldfastNoWorker
        expr: |
          max by (namespace, hf_namespace) (holdfast_workers{state="live"}) == 0
          and on (namespace, hf_namespace) sum by (namespace, hf_namespace) (holdfast_lane_jobs{state="queued"}) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Jobs of {{ $labels.hf_namespace }} wait, and no worker is there"

      - alert: HoldfastJobsWait
        expr: |
          max by (namespace, hf_namespace, lane) (holdfast_lane_oldest_ready_seconds) > 300
          unless on (namespace, hf_namespace, lane) max by (namespace, hf_namespace, lane) (holdfast_lane_paused) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A job in {{ $labels.lane }} could run and has waited for {{ $value | humanizeDuration }}"

      - alert: HoldfastJobsStartLate
        expr: |
          histogram_quantile(0.95, sum by (namespace, hf_namespace, lane, le) (rate(holdfast_job_wait_duration_seconds_bucket[10m]))) > 60
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "One job of twenty in {{ $labels.lane }} starts {{ $value | humanizeDuration }} late"

      - alert: HoldfastBacklogGrows
        expr: |
          max by (namespace, hf_namespace, lane) (holdfast_lane_jobs{state="queued"}) > 1000
          and max by (namespace, hf_namespace, lane) (holdfast_lane_jobs{state="queued"})
            > 1.2 * max by (namespace, hf_namespace, lane) (holdfast_lane_jobs{state="queued"} offset 30m)
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} jobs wait in {{ $labels.lane }}, and more come than are done"

      - alert: HoldfastDeadLetters
        expr: |
          max by (namespace, hf_namespace, lane) (holdfast_lane_jobs{state="dlq"})
          > (
            max by (namespace, hf_namespace, lane) (holdfast_lane_jobs{state="dlq"} offset 15m)
            or 0 * max by (namespace, hf_namespace, lane) (holdfast_lane_jobs{state="dlq"})
          )
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.lane }} has new dead letters; there are {{ $value }} now"

      - alert: HoldfastAttemptsFail
        expr: |
          sum by (namespace, hf_namespace, type) (rate(holdfast_attempts_total{outcome=~"failed|dlq"}[10m]))
          / sum by (namespace, hf_namespace, type) (rate(holdfast_attempts_total{outcome=~"completed|failed|dlq"}[10m])) > 0.2
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the attempts of {{ $labels.type }} fail"

      - alert: HoldfastLeasesExpire
        expr: sum by (namespace, hf_namespace, lane) (increase(holdfast_leases_expired_total[15m])) > 3
        labels: { severity: warning }
        annotations:
          summary: "Workers of {{ $labels.lane }} die or hang again and again"

      - alert: HoldfastSlotsLost
        expr: sum by (namespace, hf_namespace, instance) (holdfast_slots{state="lost"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} handlers on {{ $labels.instance }} cannot be stopped"

      - alert: HoldfastLoopBlocked
        expr: sum by (namespace, hf_namespace, instance) (rate(holdfast_main_loop_blocked_seconds_total[10m])) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Something keeps the main loop of {{ $labels.instance }} for {{ $value | humanizePercentage }} of the time"

      - alert: HoldfastLanePaused
        expr: |
          max by (namespace, hf_namespace, lane) (holdfast_lane_paused) == 1
          and on (namespace, hf_namespace, lane) max by (namespace, hf_namespace, lane) (holdfast_lane_jobs{state="queued"}) > 0
        for: 1h
        labels: { severity: info }
        annotations:
          summary: "{{ $labels.lane }} has been paused for an hour, and jobs wait in it"

      - alert: HoldfastPartitionStands
        expr: max by (namespace, hf_namespace, topic) (holdfast_topic_oldest_head_seconds) > 3600
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "A partition of {{ $labels.topic }} has stood behind one job for {{ $value | humanizeDuration }}"

      - alert: HoldfastGroupFallsBehind
        expr: |
          max by (namespace, hf_namespace, stream, group) (holdfast_stream_lag) > 1000
          and max by (namespace, hf_namespace, stream, group) (holdfast_stream_lag)
            > max by (namespace, hf_namespace, stream, group) (holdfast_stream_lag offset 30m)
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.group }} has {{ $value }} events of {{ $labels.stream }} before it, and more come than it reads"
