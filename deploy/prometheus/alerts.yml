# What is worth being woken for. docs/run/alerts.md says of each what it means and what to do.
groups:
  - name: ballot
    rules:
      - alert: BallotNodeDown
        expr: 'ballot_ledger_up{job="ballot"} == 0 or up{job="ballot"} == 0'
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          runbook: docs/run/alerts.md#ballotnodedown
      - alert: BallotNoLeader
        expr: "max(ballot_ledger_is_leader) != 1 or absent(ballot_ledger_is_leader)"
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "no node leads: nothing is recorded"
          runbook: docs/run/alerts.md#ballotnoleader
      - alert: BallotLeaderUnrest
        expr: "max(increase(ballot_ledger_leader_changes_total[10m])) > 3"
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "more than three leaders in ten minutes"
          runbook: docs/run/alerts.md#ballotleaderunrest
      - alert: BallotFollowerBehind
        expr: "max by (peer) (ballot_ledger_follower_lag_entries) > 1000"
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "node {{ $labels.peer }} is more than 1,000 entries behind"
          runbook: docs/run/alerts.md#ballotfollowerbehind
      - alert: BallotApplyBehind
        expr: "ballot_ledger_commit_index - ballot_ledger_applied_index > 1000"
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not keep up with applying"
          runbook: docs/run/alerts.md#ballotapplybehind
      - alert: BallotCheckpointOld
        expr: "max(ballot_ledger_checkpoint_age_seconds * ballot_ledger_is_leader) > 15"
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "no majority signs: voters get no receipts"
          runbook: docs/run/alerts.md#ballotcheckpointold
      - alert: BallotSlowDisk
        expr: "histogram_quantile(0.99, sum by (instance, le) (rate(ballot_ledger_write_seconds_bucket[5m]))) > 0.2"
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "one write in a hundred takes over 0.2 s on {{ $labels.instance }}"
          runbook: docs/run/alerts.md#ballotslowdisk
      - alert: BallotPeerRefused
        expr: "max by (peer) (increase(ballot_ledger_peer_refused_total[10m])) > 0"
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "node {{ $labels.peer }} says what cannot be: it is broken, or somebody else runs it"
          runbook: docs/run/alerts.md#ballotpeerrefused
      - alert: BallotDisputed
        expr: "sum by (instance) (increase(ballot_ledger_disputes_total[10m])) > 0"
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} recorded or counted otherwise, or an entry broke a rule: a node is dishonest or damaged"
          runbook: docs/run/alerts.md#ballotdisputed
      - alert: BallotClockOff
        expr: "ballot_ledger_clock_out_of_bound == 1 or max by (peer) (abs(ballot_ledger_clock_offset_seconds)) > 0.5"
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "a clock is more than half a second off"
          runbook: docs/run/alerts.md#ballotclockoff
      - alert: BallotPeerLost
        expr: "ballot_ledger_peer_connected == 0"
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot reach node {{ $labels.peer }}"
          runbook: docs/run/alerts.md#ballotpeerlost
      - alert: BallotRedisDown
        expr: "max(ballot_redis_up) == 0"
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Redis does not answer: nobody can log in, voting goes on"
          runbook: docs/run/alerts.md#ballotredisdown
      - alert: BallotRedisFull
        expr: "max(ballot_redis_used_bytes / (ballot_redis_most_bytes > 0)) > 0.8"
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Redis is nearly full: the oldest logins and voting files will be dropped"
          runbook: docs/run/alerts.md#ballotredisfull
      - alert: BallotMailDown
        expr: "min(ballot_mail_up) == 0"
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "the mail provider takes no mail: nobody gets a code"
          runbook: docs/run/alerts.md#ballotmaildown
      - alert: BallotPostgresDown
        expr: "ballot_postgres_up == 0"
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "the PostgreSQL of {{ $labels.instance }} does not answer"
          runbook: docs/run/alerts.md#ballotpostgresdown
      - alert: BallotDiskFull
        expr: "ballot_ledger_disk_free_bytes / ballot_ledger_disk_size_bytes < 0.15"
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "less than 15 % of the disk of {{ $labels.instance }} is free"
          runbook: docs/run/alerts.md#ballotdiskfull
      - alert: BallotServerErrors
        expr: 'sum(rate(ballot_http_request_seconds_count{status=~"5.."}[5m])) / sum(rate(ballot_http_request_seconds_count[5m])) > 0.05'
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "more than one answer in twenty is a 5xx"
          runbook: docs/run/alerts.md#ballotservererrors
      - alert: BallotCastsRefused
        expr: 'sum(rate(ballot_casts_total{outcome!~"recorded|again"}[5m])) > 1 and sum(rate(ballot_casts_total{outcome!~"recorded|again"}[5m])) > sum(rate(ballot_casts_total{outcome=~"recorded|again"}[5m]))'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "more casts are refused than recorded"
          runbook: docs/run/alerts.md#ballotcastsrefused
      - alert: BallotCountDisputed
        expr: "max(ballot_elections_disputed) > 0"
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "a node's own count differs from the published one"
          runbook: docs/run/alerts.md#ballotcountdisputed
      - alert: BallotDutyFails
        expr: "sum by (duty) (increase(ballot_ledger_duty_failures_total[10m])) > 2"
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "a duty ({{ $labels.duty }}) fails for an election again and again"
          runbook: docs/run/alerts.md#ballotdutyfails
      - alert: BallotTablesDamaged
        expr: 'ballot_ledger_alert{of="tables"} == 1'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "the tables of {{ $labels.instance }} contradict its log, so it does not serve"
          runbook: docs/run/alerts.md#ballottablesdamaged
      - alert: BallotNodeRejoining
        expr: 'ballot_ledger_alert{of="rejoining"} == 1'
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} started with an empty disk, and has not caught up"
          runbook: docs/run/alerts.md#ballotnoderejoining
      - alert: BallotNodeStalled
        expr: 'ballot_ledger_alert{of="stalled"} == 1'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has stopped catching up, so its answers are outdated"
          runbook: docs/run/alerts.md#ballotnodestalled
      - alert: BallotDataDamaged
        expr: 'ballot_ledger_alert{of=~"log|private|scrub|rollback"} == 1'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has damaged data that it could not repair"
          runbook: docs/run/alerts.md#ballotdatadamaged
      - alert: BallotIndexRecreated
        expr: 'ballot_ledger_alert{of="index"} == 1'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has recreated a damaged index, so its disk may be failing"
          runbook: docs/run/alerts.md#ballotindexrecreated
      - alert: BallotLogForked
        expr: 'ballot_ledger_alert{of="fork"} == 1'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} reports a fork of the log, so ballots may be lost"
          runbook: docs/run/alerts.md#ballotlogforked
      - alert: BallotNodeStranded
        expr: 'ballot_ledger_alert{of="stranded"} == 1'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} holds entries that the other nodes have lost"
          runbook: docs/run/alerts.md#ballotnodestranded
      - alert: BallotEntriesSkipped
        expr: 'ballot_ledger_alert{of="skipped"} == 1'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} skipped entries that its version does not know"
          runbook: docs/run/alerts.md#ballotentriesskipped
      - alert: BallotPurgeOverdue
        expr: 'ballot_ledger_alert{of="purge"} == 1'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "erased data has been on the disk of {{ $labels.instance }} for more than an hour"
          runbook: docs/run/alerts.md#ballotpurgeoverdue
