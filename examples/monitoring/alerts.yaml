# Prometheus alert rules. The `runbook` annotation of each alert is a path inside the holdfast package.
# The thresholds are starting points: adjust them to the latency your users can accept.
#
# `hf_namespace` is the Holdfast namespace. On Kubernetes, `namespace` is the namespace of the pod, and grouping by
# it keeps environments apart. Elsewhere both labels have the same value.
#
# One outage sends one notification. The rules leave out a symptom while the alert for its cause fires, and
# alertmanager.yaml groups the queues. Inhibition in Alertmanager alone would release the symptoms as soon as the cause
# is repaired. Here their `for` starts only then, which gives the backlog time to drain. Only a firing alert hides
# another, because a cause that comes and goes could otherwise keep both silent.
groups:
  - name: holdfast
    rules:
      - alert: HoldfastNotScraped
        expr: absent(holdfast_store_up)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Prometheus is not scraping any Holdfast process"
          runbook: "docs/operations/runbooks.md#holdfastnotscraped"

      - alert: HoldfastStoreUnavailable
        expr: min by (namespace, hf_namespace, store) (holdfast_store_up) == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "At least one process cannot reach the {{ $labels.store }} store of {{ $labels.hf_namespace }}"
          runbook: "docs/operations/runbooks.md#holdfaststoreunavailable"

      # The store's gauges have been missing for at most 5 minutes. Alerts that already fire stay open meanwhile, so
      # that they do not notify again. Unlike `keep_firing_for`, this does not delay their end after a repair.
      - record: holdfast:scrape_gap
        expr: |
          max by (namespace, hf_namespace) (last_over_time(holdfast_workers{state="live"}[5m]))
          unless on (namespace, hf_namespace) holdfast_workers

      # The ready jobs of each queue, without those whose concurrency key is paused or at a limit.
      - record: holdfast:queue_backlog
        expr: |
          max by (namespace, hf_namespace, queue) (
            holdfast_queue_jobs{state="queued"} - ignoring (state) holdfast_queue_key_blocked_jobs
            or ignoring (state) holdfast_queue_jobs{state="queued"}
          )

      # The wait of the oldest of those jobs. Beyond 200 queues, that of `other` leaves out the intended waits.
      - record: holdfast:queue_wait
        expr: |
          max by (namespace, hf_namespace, queue) (holdfast_queue_unintended_wait_seconds)
          or max by (namespace, hf_namespace, queue) (holdfast_queue_oldest_ready_seconds)

      # Queues whose jobs wait on purpose. If `other` stands for many queues, only one of them may be paused.
      - record: holdfast:queue_waits_as_intended
        expr: |
          max by (namespace, hf_namespace, queue) (holdfast_queue_paused) == 1
          unless on (namespace, hf_namespace, queue) holdfast_queue_unintended_wait_seconds
          or max by (namespace, hf_namespace, queue) (holdfast_queue_unintended_wait_seconds) == 0
          and on (namespace, hf_namespace, queue) holdfast_queue_jobs{state="queued"} > 0
          or holdfast:queue_wait <= max by (namespace, hf_namespace, queue) (holdfast_queue_expected_wait_seconds)

      # The running jobs of dead workers keep their keys at the concurrency limit, so blocked jobs count beside them.
      - alert: HoldfastNoWorker
        expr: |
          max by (namespace, hf_namespace) (holdfast_workers{state="live"}) == 0
          and on (namespace, hf_namespace) (
            holdfast_queue_jobs{state="queued"} > 0
            and on (namespace, hf_namespace, queue) (holdfast:queue_backlog > 0 or holdfast_queue_jobs{state="running"} > 0)
            unless on (namespace, hf_namespace, queue) holdfast:queue_waits_as_intended
          )
          or holdfast:scrape_gap
          and on (namespace, hf_namespace) ALERTS{alertname="HoldfastNoWorker",alertstate="firing"}
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Jobs in {{ $labels.hf_namespace }} are waiting, but there is no live worker"
          runbook: "docs/operations/runbooks.md#holdfastnoworker"

      # Queues whose wait is intended, or has had another alert in the last 5 minutes.
      - record: holdfast:queue_wait_explained
        expr: |
          max by (namespace, hf_namespace, queue) (
            holdfast:queue_waits_as_intended
            or holdfast_queue_paused and on (namespace, hf_namespace)
              max_over_time(ALERTS{alertname="HoldfastNoWorker",alertstate="firing"}[5m])
            or max_over_time(ALERTS{
              alertname="HoldfastFinding",
              alertstate="firing",
              kind=~"no_worker|no_handler|crowded_out|growing|wait_exceeded|resource_shortage|row_locked|jobs_(stalled|hanging|starved|blocked)|head_stuck|partition_.+"
            }[5m])
          )

      # A queue's expected wait replaces the 300 s.
      - alert: HoldfastJobsWait
        expr: |
          holdfast:queue_wait > (
            max by (namespace, hf_namespace, queue) (holdfast_queue_expected_wait_seconds)
            or 300 + 0 * holdfast:queue_wait
          )
          unless on (namespace, hf_namespace, queue) holdfast:queue_wait_explained
          or max by (namespace, hf_namespace, queue) (last_over_time(holdfast_queue_oldest_ready_seconds[5m]))
          and on (namespace, hf_namespace) holdfast:scrape_gap
          and on (namespace, hf_namespace, queue) ALERTS{alertname="HoldfastJobsWait",alertstate="firing"}
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The oldest ready job in {{ $labels.queue }} has waited {{ $value | humanizeDuration }}"
          runbook: "docs/operations/runbooks.md#holdfastjobswait"

      # If the store cannot count the jobs of blocked keys, the growth may be theirs. HoldfastJobsWait still applies.
      - alert: HoldfastBacklogGrows
        expr: |
          holdfast:queue_backlog > 1000
          and holdfast:queue_backlog > 1.2 * (holdfast:queue_backlog offset 30m)
          unless on (namespace, hf_namespace, queue) holdfast_queue_key_blocked_partial
          unless on (namespace, hf_namespace, queue) holdfast:queue_wait_explained
          unless on (namespace, hf_namespace, queue) ALERTS{alertname="HoldfastJobsWait",alertstate="firing"}
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "The backlog of {{ $labels.queue }} is growing: {{ $value }} jobs are ready"
          runbook: "docs/operations/runbooks.md#holdfastbackloggrows"

      # A queue that has disappeared ends at 0. The series without a queue shows that the store was counted.
      - record: holdfast:dead_letters
        expr: |
          max by (namespace, hf_namespace, queue) (holdfast_queue_jobs{state="dlq"} or 0 * holdfast_workers)
          or 0 * (holdfast:dead_letters > 0) and on (namespace, hf_namespace) holdfast_workers

      # Queues with more dead letters than at the previous count. A queue starts from 0 only if that count exists.
      - record: holdfast:dead_letters_rose
        expr: |
          holdfast:dead_letters > (
            last_over_time(holdfast:dead_letters[1d] offset 1s)
            or 0 * holdfast:dead_letters
            and on (namespace, hf_namespace) last_over_time(holdfast:dead_letters{queue=""}[1d] offset 1s)
          )

      # New dead letters raise the alert, and it resolves as soon as none is open. Comparing only the open ones over
      # time would miss a replay that fails again. Lost jobs are worse than failed attempts, so no warning hides them.
      # The counter shows new ones while retention or the limit of the count keeps the gauge flat. The gauge shows
      # those of processes that are not scraped.
      - alert: HoldfastDeadLetters
        expr: |
          max by (namespace, hf_namespace, queue) (holdfast_queue_jobs{state="dlq"})
          - (
            max by (namespace, hf_namespace, queue) (holdfast_queue_replayed_jobs)
            or 0 * max by (namespace, hf_namespace, queue) (holdfast_queue_jobs{state="dlq"})
          ) > 0
          and on (namespace, hf_namespace, queue) (
            last_over_time(holdfast:dead_letters_rose[15m]) or increase(holdfast_dead_letters_total[15m]) > 0
          )
          unless on (namespace, hf_namespace, queue)
            max_over_time(ALERTS{alertname="HoldfastFinding",alertstate="firing",kind="failing",level="bad"}[15m])
          or last_over_time(holdfast:dead_letters[5m])
          and on (namespace, hf_namespace) holdfast:scrape_gap
          and on (namespace, hf_namespace, queue) ALERTS{alertname="HoldfastDeadLetters",alertstate="firing"}
        labels: { severity: warning, kind: failing }
        annotations:
          summary: "{{ $labels.queue }} has new dead letters ({{ $value }} open)"
          runbook: "docs/operations/runbooks.md#holdfastdeadletters"

      # Job types whose failures have another alert: the finding of their queue, or their own dead letters. Dead letters
      # do not end an open alert, which would otherwise notify again after each of them.
      - record: holdfast:type_failures_reported
        expr: |
          sum by (namespace, hf_namespace, queue, type) (holdfast_attempts_total)
          and on (namespace, hf_namespace, queue)
            ALERTS{alertname="HoldfastFinding",alertstate="firing",kind=~"failing|jobs_retrying"}
          or sum by (namespace, hf_namespace, queue, type) (increase(holdfast_attempts_total{outcome="dlq"}[15m])) > 0
          and on (namespace, hf_namespace, queue) ALERTS{alertname="HoldfastDeadLetters",alertstate="firing"}
          unless on (namespace, hf_namespace, queue, type) ALERTS{kind="failing",alertstate="firing"}

      # The last 2 minutes show a recovery, so that the alert does not start after the outage. A type that runs only
      # every few minutes is judged by 10 minutes, once it has also failed before them.
      - alert: HoldfastAttemptsFail
        expr: |
          (
            sum by (namespace, hf_namespace, queue, type) (rate(holdfast_attempts_total{outcome=~"failed|dlq"}[5m]))
            / sum by (namespace, hf_namespace, queue, type) (rate(holdfast_attempts_total{outcome=~"completed|failed|dlq"}[5m])) > 0.2
            or sum by (namespace, hf_namespace, queue, type) (rate(holdfast_attempts_total{outcome=~"failed|dlq"}[10m]))
            / sum by (namespace, hf_namespace, queue, type) (rate(holdfast_attempts_total{outcome=~"completed|failed|dlq"}[10m])) > 0.2
            and sum by (namespace, hf_namespace, queue, type) (rate(holdfast_attempts_total{outcome=~"failed|dlq"}[10m] offset 10m)) > 0
          )
          unless sum by (namespace, hf_namespace, queue, type) (rate(holdfast_attempts_total{outcome=~"failed|dlq"}[2m]))
          / sum by (namespace, hf_namespace, queue, type) (rate(holdfast_attempts_total{outcome=~"completed|failed|dlq"}[2m])) < 0.05
          unless on (namespace, hf_namespace, queue, type) holdfast:type_failures_reported
        for: 5m
        labels: { severity: warning, kind: failing }
        annotations:
          summary: "{{ $value | humanizePercentage }} of {{ $labels.type }} attempts are failing"
          runbook: "docs/operations/runbooks.md#holdfastattemptsfail"

      # The backoff of a step is no failed attempt. Tries whose step succeeds later do not count against it.
      - alert: HoldfastStepsFail
        expr: |
          sum by (namespace, hf_namespace, queue, type) (increase(holdfast_step_retries_total[15m])) >= 10
          and sum by (namespace, hf_namespace, queue, type) (increase(holdfast_step_retries_total[15m]))
            > 2 * sum by (namespace, hf_namespace, queue, type) (increase(holdfast_step_retries_recovered_total[15m]))
          unless on (namespace, hf_namespace, queue, type) holdfast:type_failures_reported
          unless on (namespace, hf_namespace, queue, type) ALERTS{alertname="HoldfastAttemptsFail",alertstate="firing"}
        for: 10m
        labels: { severity: warning, kind: failing }
        annotations:
          summary: "Steps of {{ $labels.type }} keep failing, and most of them do not recover"
          runbook: "docs/operations/runbooks.md#holdfaststepsfail"

      # Queues whose crashed workers have another alert. A pending HoldfastJobsWait postpones the decision.
      - record: holdfast:crash_reported
        expr: |
          sum by (namespace, hf_namespace, queue) (increase(holdfast_leases_expired_total[25m]))
          and on (namespace, hf_namespace) (
            max_over_time(ALERTS{alertname="HoldfastNoWorker",alertstate="firing"}[25m])
            or max_over_time(ALERTS{kind="worker_silent",alertstate="firing"}[25m])
          )
          or max by (namespace, hf_namespace, queue) (
            ALERTS{alertname="HoldfastJobsWait"}
            or max_over_time(ALERTS{alertname="HoldfastJobsWait",alertstate="firing"}[25m])
            or max_over_time(ALERTS{kind=~"no_worker|lease_expired",alertstate="firing"}[25m])
          )

      # The offset gives an outage time to raise its own alert.
      - alert: HoldfastLeasesExpire
        expr: |
          sum by (namespace, hf_namespace, queue) (increase(holdfast_leases_expired_total[15m] offset 7m)) > 3
          unless on (namespace, hf_namespace, queue) (
            holdfast:crash_reported
            unless on (namespace, hf_namespace, queue) ALERTS{alertname="HoldfastLeasesExpire",alertstate="firing"}
          )
        labels: { severity: warning }
        annotations:
          summary: "Leases in {{ $labels.queue }} keep expiring because workers crash or hang"
          runbook: "docs/operations/runbooks.md#holdfastleasesexpire"

      - alert: HoldfastSlotsLost
        expr: sum by (namespace, hf_namespace, instance) (holdfast_slots{state="lost"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} handlers on {{ $labels.instance }} cannot be stopped"
          runbook: "docs/operations/runbooks.md#holdfastslotslost"

      - alert: HoldfastLoopBlocked
        expr: sum by (namespace, hf_namespace, instance) (rate(holdfast_main_loop_blocked_seconds_total[10m])) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The event loop of {{ $labels.instance }} is blocked {{ $value | humanizePercentage }} of the time"
          runbook: "docs/operations/runbooks.md#holdfastloopblocked"

      - alert: HoldfastQueuePaused
        expr: |
          max by (namespace, hf_namespace, queue) (holdfast_queue_paused) == 1
          and on (namespace, hf_namespace, queue) max by (namespace, hf_namespace, queue) (holdfast_queue_jobs{state="queued"}) > 0
        for: 1h
        labels: { severity: info }
        annotations:
          summary: "{{ $labels.queue }} has been paused for an hour and has ready jobs"
          runbook: "docs/operations/runbooks.md#holdfastqueuepaused"

      - alert: HoldfastPartitionBlocked
        expr: |
          max by (namespace, hf_namespace, topic) (holdfast_topic_oldest_head_seconds) > 3600
          unless on (namespace, hf_namespace, topic) label_replace(
            holdfast:queue_wait_explained or ALERTS{alertname="HoldfastJobsWait",alertstate="firing"},
            "topic", "$1", "queue", "(.+)"
          )
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "A partition of {{ $labels.topic }} has been blocked by one job for {{ $value | humanizeDuration }}"
          runbook: "docs/operations/runbooks.md#holdfastpartitionblocked"

      - alert: HoldfastGroupFallsBehind
        expr: |
          max by (namespace, hf_namespace, stream, group) (holdfast_stream_lag) > 1000
          and max by (namespace, hf_namespace, stream, group) (holdfast_stream_lag)
            > max by (namespace, hf_namespace, stream, group) (holdfast_stream_lag offset 30m)
          unless on (namespace, hf_namespace, stream) label_replace(
            ALERTS{alertname="HoldfastFinding",alertstate="firing",kind=~"no_consumer|consumer_.+"},
            "stream", "$1", "queue", "(.+)"
          )
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "The lag of {{ $labels.group }} on {{ $labels.stream }} is {{ $value }} events and growing"
          runbook: "docs/operations/runbooks.md#holdfastgroupfallsbehind"

      # The findings that can raise an alert, which needs a process with the `findingsGauge` option.
      - record: holdfast:findings
        expr: |
          max by (namespace, hf_namespace, kind, level, queue) (
            # Paused queues and dead letters have their own alerts. A rate limit and a key's short pause are intended.
            holdfast_findings{kind!~"paused|dead_letters|rate_backlog"} > 0
            unless holdfast_findings{kind="key_paused",level="warn"}
            unless (
              holdfast_findings{
                kind=~"no_worker|no_handler|worker_silent|worker_problem|lease_expired|schedule_held|growing|wait_exceeded|resource_shortage|jobs_(stalled|hanging|starved|blocked)|partition_.+"
              }
              and on (namespace, hf_namespace) ALERTS{alertname="HoldfastNoWorker",alertstate="firing"}
            )
            unless (
              holdfast_findings{kind=~"failing|jobs_retrying",level="warn"}
              and on (namespace, hf_namespace, queue)
                ALERTS{alertname=~"Holdfast(DeadLetters|AttemptsFail|StepsFail)",alertstate="firing"}
              unless on (namespace, hf_namespace, kind, queue) ALERTS{alertname="HoldfastFinding",alertstate="firing"}
            )
            # A process that cannot reach the store repeats its last findings, which only keep their alerts open.
            unless (
              holdfast_findings and on (namespace, hf_namespace, instance) holdfast_store_up == 0
              and on (namespace, hf_namespace) ALERTS{alertname="HoldfastStoreUnavailable",alertstate="firing"}
              unless on (namespace, hf_namespace, kind, queue) ALERTS{alertname="HoldfastFinding",alertstate="firing"}
            )
            # A missing gauge counts for a day, unless nothing at all is scraped.
            or (
              max_over_time(holdfast_findings{kind="store_unchecked",level="bad"}[1d])
              unless on (namespace, hf_namespace) holdfast_findings
              and on () holdfast_store_up
            )
            or (
              holdfast:findings and on (namespace, hf_namespace) holdfast:scrape_gap
              and on (namespace, hf_namespace, kind, queue) ALERTS{alertname="HoldfastFinding",alertstate="firing"}
              unless on (namespace, hf_namespace) holdfast_findings
            )
          )

      # The subquery waits 3 minutes, because `for` would start again when the level changes. The level stays `bad` for
      # 10 minutes, so that a problem that is fading does not return as a warning.
      - alert: HoldfastFinding
        expr: |
          (
            max_over_time(holdfast:findings{level="bad"}[10m])
            or on (namespace, hf_namespace, kind, queue) holdfast:findings
          )
          and on (namespace, hf_namespace, kind, queue) holdfast:findings
          and on (namespace, hf_namespace, kind, queue)
            count_over_time(max by (namespace, hf_namespace, kind, queue) (holdfast:findings)[3m:10s]) >= 18
        labels:
          severity: '{{ if eq $labels.level "bad" }}critical{{ else }}warning{{ end }}'
        annotations:
          summary: "Holdfast reports {{ $labels.kind }} in {{ $labels.hf_namespace }}{{ with $labels.queue }}, queue {{ . }}{{ end }}"
          # Replace this with the URL of your dashboard. Its overview describes each finding, and links to the repair.
          dashboard: "https://example.com/admin/jobs/"
          runbook: "docs/operations/runbooks.md#holdfastfinding"
