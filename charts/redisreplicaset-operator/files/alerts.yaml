# Prometheus alerting rules. They need the labels that the chart's PodMonitors add. RUNBOOK.md explains each alert.
groups:
  - name: redisreplicaset-sets
    rules:
      - alert: RrsNoMaster
        expr: |
          rrs_operator_set_master_available == 0
          and rrs_operator_set_epoch > 0
          unless rrs_operator_set_hibernated + rrs_operator_set_unattended + rrs_operator_set_blocked > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.set }} has no master that accepts writes."
          runbook_url: RUNBOOK.md#rrsnomaster
      - alert: RrsSetBlocked
        expr: rrs_operator_set_blocked == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.set }} has no master and failover is blocked. See status.phaseReason for what to restore or approve."
          runbook_url: RUNBOOK.md#rrssetblocked
      # A short-lived certificate is within a week of its expiry even if it is renewed on time.
      - alert: RrsCertificateEnding
        expr: |
          rrs_operator_set_certificate_expiry_timestamp_seconds - time() < 7 * 24 * 3600
          unless rrs_operator_set_certificate_overdue_timestamp_seconds - time() > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The TLS certificate of {{ $labels.namespace }}/{{ $labels.set }} expires within a week."
          runbook_url: RUNBOOK.md#rrscertificateending
      - alert: RrsDataMismatch
        expr: |
          rrs_operator_set_data_mismatch == 1
          unless on (namespace, set) rrs_operator_set_hibernated == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The data nodes of {{ $labels.namespace }}/{{ $labels.set }} have different data."
          runbook_url: RUNBOOK.md#rrsdatamismatch
      - alert: RrsBackupOverdue
        expr: |
          time() - rrs_operator_set_backup_overdue_timestamp_seconds > 0
          unless on (namespace, set) rrs_operator_set_hibernated == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The scheduled backup of {{ $labels.namespace }}/{{ $labels.set }} is overdue."
          runbook_url: RUNBOOK.md#rrsbackupoverdue
      - alert: RrsBackupTrouble
        expr: sum by (reason) (increase(rrs_operator_events_total{reason=~"BackupFailed|BackupNotRemoved|RestoreBlocked"}[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: "A backup, backup deletion or restore is failing. See the {{ $labels.reason }} Events."
          runbook_url: RUNBOOK.md#rrsbackuptrouble
      - alert: RrsRestoreTestFailed
        expr: rrs_operator_set_restore_test_failed == 1
        labels: {severity: warning}
        annotations:
          summary: "A test could not restore {{ $labels.namespace }}/{{ $labels.set }}, or the data differed."
          runbook_url: RUNBOOK.md#rrsrestoretestfailed
      - alert: RrsRestoreTestOverdue
        expr: |
          time() - rrs_operator_set_restore_test_overdue_timestamp_seconds > 0
          unless on (namespace, set) rrs_operator_set_restore_test_failed == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The scheduled restore test of {{ $labels.namespace }}/{{ $labels.set }} is overdue."
          runbook_url: RUNBOOK.md#rrsrestoretestoverdue
      - alert: RrsArchiveLagging
        expr: rrs_operator_set_archive_current == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Recent writes of {{ $labels.namespace }}/{{ $labels.set }} are not in its archive."
          runbook_url: RUNBOOK.md#rrsarchivelagging
      - alert: RrsArchiveTrouble
        expr: sum by (reason) (increase(rrs_operator_events_total{reason=~"ArchiveFailing|ArchiveGap"}[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: "An archive has a gap, or a step of its archiver has failed. See the {{ $labels.reason }} Events."
          runbook_url: RUNBOOK.md#rrsarchivetrouble
      - alert: RrsQuorumLost
        expr: |
          rrs_operator_set_quorum_met == 0
          and rrs_operator_set_master_available == 1
          unless rrs_operator_set_hibernated + rrs_operator_set_unattended > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Too few voters of {{ $labels.namespace }}/{{ $labels.set }} are reachable to elect a new master."
          runbook_url: RUNBOOK.md#rrsquorumlost
      - alert: RrsVotersConcentrated
        expr: |
          rrs_operator_set_voters_concentrated == 1
          unless rrs_operator_set_hibernated + rrs_operator_set_unattended > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Losing one Kubernetes node or zone would block {{ $labels.namespace }}/{{ $labels.set }}."
          runbook_url: RUNBOOK.md#rrsvotersconcentrated
      - alert: RrsNodesMissing
        expr: |
          rrs_operator_set_nodes_wanted - rrs_operator_set_nodes_ready > 0
          unless rrs_operator_set_hibernated + rrs_operator_set_unattended > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.set }} has {{ $value }} fewer ready data nodes than desired."
          runbook_url: RUNBOOK.md#rrsnodesmissing
      - alert: RrsNodeBusy
        expr: avg_over_time(rrs_operator_set_nodes_busy[5m]) > 0.5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Long commands or scripts keep a data node of {{ $labels.namespace }}/{{ $labels.set }} busy."
          runbook_url: RUNBOOK.md#rrsnodebusy
      - alert: RrsReplicaStalled
        expr: rrs_operator_set_nodes_stalled > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A replica of {{ $labels.namespace }}/{{ $labels.set }} is reachable, but does not apply the replication stream."
          runbook_url: RUNBOOK.md#rrsreplicastalled
      - alert: RrsSetUnattended
        expr: rrs_operator_set_unattended == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.set }} is paused or invalid, so it may not fail over."
          runbook_url: RUNBOOK.md#rrssetunattended
      # Drains and updates change the master too, by switchovers, so at least one failover is required.
      - alert: RrsMasterKeepsChanging
        expr: |
          max by (namespace, set) (changes(rrs_operator_set_master_changes[30m])) > 3
          and on () sum(increase(rrs_operator_events_total{reason="FailoverCompleted"}[30m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "The master of {{ $labels.namespace }}/{{ $labels.set }} changed {{ $value }} times in 30 minutes."
          runbook_url: RUNBOOK.md#rrsmasterkeepschanging

  # These rules use the data nodes' own metrics, so they also fire while the operator is down.
  - name: redisreplicaset-nodes
    rules:
      # The data nodes of a new set have promised no epoch while they wait for a restore.
      - alert: RrsWritesClosed
        expr: >-
          max by (namespace, redisreplicaset_io_set) (rrs_node_writes_open) == 0
          and max by (namespace, redisreplicaset_io_set) (rrs_node_promised_epoch) > 0
          unless max by (namespace, redisreplicaset_io_set) (rrs_node_source_read_only) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No data node of {{ $labels.namespace }}/{{ $labels.redisreplicaset_io_set }} accepts writes."
          runbook_url: RUNBOOK.md#rrswritesclosed
      - alert: RrsMemoryFilling
        expr: |
          max by (namespace, redisreplicaset_io_set) (
            rrs_node_memory_used_bytes / (rrs_node_memory_max_bytes > 0) unless rrs_node_memory_evicts == 1
          ) > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.redisreplicaset_io_set }} uses {{ $value | humanizePercentage }} of its maxmemory."
          runbook_url: RUNBOOK.md#rrsmemoryfilling
      - alert: RrsOutOfMemory
        expr: sum by (namespace, redisreplicaset_io_set) (increase(rrs_node_memory_refusals_total[2m])) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.redisreplicaset_io_set }} is out of memory and rejects requests with -OOM."
          runbook_url: RUNBOOK.md#rrsoutofmemory
      - alert: RrsRequestsTooLarge
        expr: |-
          sum by (namespace, redisreplicaset_io_set) (increase(rrs_node_memory_limit_refusals_total[10m]))
          + sum by (namespace, redisreplicaset_io_set) (increase(rrs_node_memory_rollbacks_total[10m])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.redisreplicaset_io_set }} has refused requests that do not fit in its memory limit."
          runbook_url: RUNBOOK.md#rrsrequeststoolarge
      - alert: RrsClientsClosed
        expr: |-
          sum by (namespace, redisreplicaset_io_set) (increase(rrs_node_evicted_clients_total[10m]))
          + sum by (namespace, redisreplicaset_io_set) (increase(rrs_node_buffer_limit_disconnections_total[10m])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.redisreplicaset_io_set }} has closed connections because of their buffers."
          runbook_url: RUNBOOK.md#rrsclientsclosed
      - alert: RrsWritesAbandoned
        expr: |-
          sum by (namespace, redisreplicaset_io_set) (increase(rrs_node_abandoned_writes_total[10m])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.redisreplicaset_io_set }} has delayed writes until their clients gave up."
          runbook_url: RUNBOOK.md#rrswritesabandoned
      - alert: RrsPartialWrite
        expr: |-
          sum by (namespace, redisreplicaset_io_set) (increase(rrs_node_memory_partial_requests_total[10m])) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.redisreplicaset_io_set }} ran a script or transaction only in part."
          runbook_url: RUNBOOK.md#rrspartialwrite
      - alert: RrsSourceBehind
        expr: >-
          max by (namespace, redisreplicaset_io_set) (rrs_node_source_failing) == 1
          or max by (namespace, redisreplicaset_io_set) (rrs_node_source_lag_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.redisreplicaset_io_set }} lags behind its import source, or cannot replicate from it."
          runbook_url: RUNBOOK.md#rrssourcebehind
      - alert: RrsSetYielded
        expr: max by (namespace, redisreplicaset_io_set) (rrs_node_source_yielded) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.redisreplicaset_io_set }} is read-only after a cut-over to another set."
          runbook_url: RUNBOOK.md#rrssetyielded
      - alert: RrsLinkDown
        expr: rrs_node_replication_link_down_seconds > 60
        for: 4m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.pod }} has had no replication link for five minutes."
          runbook_url: RUNBOOK.md#rrslinkdown
      # Nodes are scraped at different moments, so a replica is compared with the master's offset two minutes ago.
      - alert: RrsReplicaBehind
        expr: |
          max by (namespace, redisreplicaset_io_set) (
            rrs_node_replication_offset_bytes offset 2m and rrs_node_master offset 2m == 1
          ) - on (namespace, redisreplicaset_io_set) group_right ()
          (rrs_node_replication_offset_bytes and rrs_node_replication_link_down_seconds == 0) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.pod }} is more than two minutes behind its master."
          runbook_url: RUNBOOK.md#rrsreplicabehind
      - alert: RrsFullSyncsRepeating
        expr: sum by (namespace, redisreplicaset_io_set) (increase(rrs_node_sync_full_repeats_total[30m])) >= 3
        labels: {severity: warning}
        annotations:
          summary: "Replicas of {{ $labels.namespace }}/{{ $labels.redisreplicaset_io_set }} need one full sync after another."
          runbook_url: RUNBOOK.md#rrsfullsyncsrepeating

  - name: redisreplicaset-operator
    rules:
      - alert: RrsNoOperator
        expr: absent(rrs_operator_leader == 1)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: No operator pod is the leader, so only sets with selfElection can fail over.
          runbook_url: RUNBOOK.md#rrsnooperator
      - alert: RrsDataLost
        expr: sum(increase(rrs_operator_events_total{reason="ReplicatedDataLost"}[15m])) > 0
        labels: {severity: critical}
        annotations:
          summary: A set has lost data. See the DataLost Events.
          runbook_url: RUNBOOK.md#rrsdatalost
      - alert: RrsWritesMayBeLost
        expr: sum(increase(rrs_operator_events_total{reason="DataLost"}[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: A failover may have lost acknowledged writes. See the DataLost Events.
          runbook_url: RUNBOOK.md#rrswritesmaybelost
      - alert: RrsDiskTrouble
        expr: sum by (reason) (increase(rrs_operator_events_total{reason=~"DiskFailing|DiskFilling"}[30m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "A data node's volume is nearly full or failing. See the {{ $labels.reason }} Events."
          runbook_url: RUNBOOK.md#rrsdisktrouble
      - alert: RrsReconcileFailing
        expr: sum(increase(rrs_operator_events_total{reason="ReconcileFailed"}[5m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Reconciliation has been failing for 15 minutes. See the ReconcileFailed Events.
          runbook_url: RUNBOOK.md#rrsreconcilefailing
      # Excludes the `detect` stage, which lasts for the detection timeout, and switchovers, which wait while writes continue.
      - alert: RrsFailoverSlow
        expr: |
          sum by (stage) (increase(rrs_operator_failover_stage_duration_seconds_count{kind="failover",stage!="detect"}[15m]))
          - sum by (stage) (increase(rrs_operator_failover_stage_duration_seconds_bucket{kind="failover",le="2.0"}[15m])) > 0.5
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.stage }} stage of a failover took more than two seconds."
          runbook_url: RUNBOOK.md#rrsfailoverslow

  - name: redisshardedset
    rules:
      - alert: RrsSlotsUnserved
        expr: rrs_operator_sharded_set_slots_unserved > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.set }} has {{ $value }} hash slots that no master serves."
          runbook_url: RUNBOOK.md#rrsslotsunserved
      - alert: RrsShardedSetBlocked
        expr: rrs_operator_sharded_set_blocked == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.set }} cannot reach its spec without help."
          runbook_url: RUNBOOK.md#rrsshardedsetblocked
      - alert: RrsReshardingStuck
        expr: rrs_operator_sharded_set_slots_to_move > 0 and changes(rrs_operator_sharded_set_slots_to_move[30m]) == 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.namespace }}/{{ $labels.set }} has slots to migrate, but no migration finishes."
          runbook_url: RUNBOOK.md#rrsreshardingstuck
