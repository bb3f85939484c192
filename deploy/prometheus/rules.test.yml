# What each alert of rules.yml fires at, and what it is silent about. Run by promtool.
rule_files: [../../helm/superblock/files/rules.yml]
evaluation_interval: 5s
tests:
  - name: no replica leads
    interval: 5s
    input_series:
      - { series: 'superblock_leader_leading{pod="a"}', values: '0x60' }
      - { series: 'superblock_leader_leading{pod="b"}', values: '1x5 0x55' }
    alert_rule_test:
      - { eval_time: 25s, alertname: NoLeader, exp_alerts: [] }
      - { eval_time: 40s, alertname: NoLeader, exp_alerts: [] }
      - eval_time: 50s
        alertname: NoLeader
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: slot-service has no leader, so no xT can start.
              action: Check the replicas' logs and their connection to Kafka.
              runbook: docs/operators/alerts.md#noleader
  - name: one replica leads, then the other
    interval: 5s
    input_series:
      - { series: 'superblock_leader_leading{pod="a"}', values: '1x20 0x40' }
      - { series: 'superblock_leader_leading{pod="b"}', values: '0x20 1x40' }
    alert_rule_test:
      - { eval_time: 150s, alertname: NoLeader, exp_alerts: [] }
  - name: slots open every twelve seconds, then no more
    interval: 5s
    input_series:
      - { series: 'superblock_slot_number', values: '1 1 2 2 2 3 3 4 4 4 5 5 6 6 6 7 7 8 8 8 9 9 10 10 10x60' }
    alert_rule_test:
      - { eval_time: 110s, alertname: SlotsStalled, exp_alerts: [] }
      - { eval_time: 175s, alertname: SlotsStalled, exp_alerts: [] }
      - eval_time: 215s
        alertname: SlotsStalled
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: No slot has started for more than a minute.
              action: Check slot-service's log, its connections to L1 and Kafka, and the clocks.
              runbook: docs/operators/alerts.md#slotsstalled
  - name: one slot closes without a rollup
    interval: 5s
    input_series:
      - { series: 'superblock_slot_left_out_total{chain="1",pod="a"}', values: '0x24 1x100' }
      - { series: 'superblock_slot_left_out_total{chain="1",pod="b"}', values: '0x24 1x100' }
      - { series: 'superblock_slot_left_out_total{chain="2",pod="a"}', values: '1x130' }
    alert_rule_test:
      - { eval_time: 115s, alertname: RollupHoldsUpSettlement, exp_alerts: [] }
      - eval_time: 150s
        alertname: RollupHoldsUpSettlement
        exp_alerts:
          - exp_labels: { severity: warn, chain: "1" }
            exp_annotations:
              summary: A rollup is being left out of superblocks because a committed xT is not yet included.
              action: Find the lagging rollup in superblock_xts_outstanding, and check its sequencer and execution client.
              runbook: docs/operators/alerts.md#rollupholdsupsettlement
      - { eval_time: 6m, alertname: RollupHoldsUpSettlement, exp_alerts: [] }
  - name: xTs time out, or abort for other reasons
    interval: 5s
    input_series:
      - { series: 'superblock_scp_decisions_total{outcome="timeout"}', values: '0x60 0+1x60' }
      - { series: 'superblock_scp_decisions_total{outcome="abort"}', values: '0+5x120' }
    alert_rule_test:
      - { eval_time: 5m, alertname: XtsTimeOut, exp_alerts: [] }
      - eval_time: 9m
        alertname: XtsTimeOut
        exp_alerts:
          - exp_labels: { severity: warn }
            exp_annotations:
              summary: xTs are timing out while they wait for votes.
              action: superblock tail slot --type decided shows the unresponsive rollup. Check its sequencer and execution client.
              runbook: docs/operators/alerts.md#xtstimeout
  - name: an xT waits for long
    interval: 5s
    input_series:
      - { series: 'superblock_queue_oldest_seconds', values: '0+5x60' }
    alert_rule_test:
      - { eval_time: 2m, alertname: QueueGrowsOld, exp_alerts: [] }
      - { eval_time: 175s, alertname: QueueGrowsOld, exp_alerts: [] }
      - eval_time: 200s
        alertname: QueueGrowsOld
        exp_alerts:
          - exp_labels: { severity: warn }
            exp_annotations:
              summary: An xT has been queued for over two minutes.
              action: Check whether its rollups are overloaded or stalled, and that slot-service has a leader.
              runbook: docs/operators/alerts.md#queuegrowsold
  - name: the queue cannot read the accounts of one rollup
    interval: 1m
    input_series:
      - { series: 'superblock_queue_account_reads_total{chain="1",result="no_response"}', values: '0+60x20' }
      - { series: 'superblock_queue_account_reads_total{chain="2",result="no_response"}', values: '0+1x20' }
      - { series: 'superblock_queue_account_reads_total{chain="2",result="responded"}', values: '0+60x20' }
    alert_rule_test:
      - { eval_time: 4m, alertname: QueueCannotReadAccounts, exp_alerts: [] }
      - eval_time: 10m
        alertname: QueueCannotReadAccounts
        exp_alerts:
          - exp_labels: { severity: warn, chain: "1" }
            exp_annotations:
              summary: The queue admits xTs of chain 1 without checking their funds.
              action: Check that the queue can reach the rollup's registered endpoint.
              runbook: docs/operators/alerts.md#queuecannotreadaccounts
  - name: the planning node of one rollup is behind
    interval: 1m
    input_series:
      - { series: 'superblock_queue_planning_calls_total{chain="1",result="behind"}', values: '0+60x20' }
      - { series: 'superblock_queue_planning_calls_total{chain="2",result="unresponsive"}', values: '0+1x20' }
      - { series: 'superblock_queue_planning_calls_total{chain="2",result="responded"}', values: '0+60x20' }
    alert_rule_test:
      - { eval_time: 2m, alertname: PlanningNodeFails, exp_alerts: [] }
      - eval_time: 5m
        alertname: PlanningNodeFails
        exp_alerts:
          - exp_labels: { severity: page, chain: "1" }
            exp_annotations:
              summary: Simulations on chain 1 are failing, so its xTs cannot be planned or prepared.
              action: The result label of superblock_queue_planning_calls_total shows whether the node or the mailbox is at fault.
              runbook: docs/operators/alerts.md#planningnodefails
  - name: the planning node of one rollup is slow, and that of another one only now and then
    interval: 1m
    input_series:
      - { series: 'superblock_queue_plan_rounds_total{chain="1",result="slow"}', values: '0+10x20' }
      - { series: 'superblock_queue_plan_rounds_total{chain="2",result="slow"}', values: '0+10x20' }
      - { series: 'superblock_queue_plan_rounds_total{chain="2",result="responded"}', values: '0+60x20' }
    alert_rule_test:
      - { eval_time: 4m, alertname: PlanningNodeSlow, exp_alerts: [] }
      - eval_time: 9m
        alertname: PlanningNodeSlow
        exp_alerts:
          - exp_labels: { severity: warn, chain: "1" }
            exp_annotations:
              summary: Most simulations on chain 1 take over a second.
              action: Give the rollup's planning node more CPU, or move it closer to the queue.
              runbook: docs/operators/alerts.md#planningnodeslow
  - name: one rollup contradicts its plans, a busy one some, a quiet one a few, and one finds them stale
    interval: 1m
    input_series:
      - { series: 'superblock_queue_plan_votes_total{chain="1",result="contradicted"}', values: '0+10x20' }
      - { series: 'superblock_queue_plan_votes_total{chain="1",result="confirmed"}', values: '0+1x20' }
      - { series: 'superblock_queue_plan_votes_total{chain="2",result="contradicted"}', values: '0+10x20' }
      - { series: 'superblock_queue_plan_votes_total{chain="2",result="confirmed"}', values: '0+60x20' }
      - { series: 'superblock_queue_plan_votes_total{chain="3",result="contradicted"}', values: '0 1 2 3x17' }
      - { series: 'superblock_queue_plan_votes_total{chain="4",result="stale"}', values: '0+60x20' }
    alert_rule_test:
      - { eval_time: 4m, alertname: PlansContradicted, exp_alerts: [] }
      - eval_time: 9m
        alertname: PlansContradicted
        exp_alerts:
          - exp_labels: { severity: warn, chain: "1" }
            exp_annotations:
              summary: The sequencer of chain 1 votes against most xTs that passed simulation on the same state.
              action: Check that the rollup's planning node runs the same client version and forks as its sequencer.
              runbook: docs/operators/alerts.md#planscontradicted
  - name: a record is refused
    interval: 5s
    input_series:
      - { series: 'superblock_dead_letters_total{topic="sbcp.vote",reason="unknown_key"}', values: '_x72 1x100' }
      - { series: 'superblock_dead_letters_total{topic="sbcp.xt",reason="malformed"}', values: '2x172' }
    alert_rule_test:
      - { eval_time: 330s, alertname: DeadLetters, exp_alerts: [] }
      - eval_time: 7m
        alertname: DeadLetters
        exp_alerts:
          - exp_labels: { severity: warn, topic: sbcp.vote, reason: unknown_key }
            exp_annotations:
              summary: A service has rejected Kafka records.
              action: superblock tail <topic>.dlt shows the records and the reasons. An unknown key may have just been registered.
              runbook: docs/operators/alerts.md#deadletters
      - { eval_time: 13m, alertname: DeadLetters, exp_alerts: [] }
  - name: a sequencer raises its first alarm, and no other for a while
    interval: 5s
    input_series:
      - { series: 'superblock_sequencer_alarms_total{kind="BlockRejected",pod="a"}', values: '_x12 1x100' }
    alert_rule_test:
      - { eval_time: 30s, alertname: SequencerAlarm, exp_alerts: [] }
      - eval_time: 2m
        alertname: SequencerAlarm
        exp_alerts:
          - exp_labels: { severity: page, kind: BlockRejected }
            exp_annotations:
              summary: A sequencer has reported a fault.
              action: GET /api/v1/sequencer and the sequencer's log show the alarm.
              runbook: docs/operators/alerts.md#sequenceralarm
      - { eval_time: 8m, alertname: SequencerAlarm, exp_alerts: [] }
  - name: one rollup makes a block a second, another one none any more
    interval: 5s
    input_series:
      - { series: 'superblock_sequencer_block_delay_seconds_count{replica="sequencer/1"}', values: '0+5x60' }
      - { series: 'superblock_sequencer_block_delay_seconds_count{replica="sequencer/2"}', values: '0+5x12 60x48' }
    alert_rule_test:
      - { eval_time: 1m, alertname: RollupStalled, exp_alerts: [] }
      - { eval_time: 2m, alertname: RollupStalled, exp_alerts: [] }
      - eval_time: 150s
        alertname: RollupStalled
        exp_alerts:
          - exp_labels: { severity: page, replica: sequencer/2 }
            exp_annotations:
              summary: A rollup has not produced a block for over a minute.
              action: Check its execution client, its sequencer, and op-node if it has one.
              runbook: docs/operators/alerts.md#rollupstalled
  - name: one rollup misses two slots, another one all
    interval: 5s
    input_series:
      - { series: 'superblock_rollup_head_age_seconds{chain="1"}', values: '1x5 13x1 25x1 1x40' }
      - { series: 'superblock_rollup_head_age_seconds{chain="2"}', values: '1x5 6+5x44' }
    alert_rule_test:
      - { eval_time: 1m, alertname: RollupUnresponsive, exp_alerts: [] }
      - eval_time: 2m
        alertname: RollupUnresponsive
        exp_alerts:
          - exp_labels: { severity: page, chain: "2" }
            exp_annotations:
              summary: The network has not accepted a block from a rollup for over a minute.
              action: Check the rollup's sequencer or contact its team. If all rollups are affected, check block-store-service.
              runbook: docs/operators/alerts.md#rollupunresponsive
  - name: one rollup is late once, another one always
    interval: 5s
    input_series:
      - { series: 'superblock_sequencer_block_delay_seconds_max{replica="sequencer/1"}', values: '0.1x20 3x24 0.1x80' }
      - { series: 'superblock_sequencer_block_delay_seconds_max{replica="sequencer/2"}', values: '0.4x124' }
    alert_rule_test:
      - { eval_time: 4m, alertname: BlocksLate, exp_alerts: [] }
      - eval_time: 6m
        alertname: BlocksLate
        exp_alerts:
          - exp_labels: { severity: warn, replica: sequencer/2 }
            exp_annotations:
              summary: A rollup's blocks are repeatedly late.
              action: Check the execution client's load. An OP Stack block may also be waiting for a delayed decision.
              runbook: docs/operators/alerts.md#blockslate
  - name: one rollup has fallen back long ago, another one now
    interval: 5s
    input_series:
      - { series: 'superblock_sequencer_fallbacks_total{replica="sequencer/1"}', values: '1x72' }
      - { series: 'superblock_sequencer_fallbacks_total{replica="sequencer/2"}', values: '0x12 1x60' }
    alert_rule_test:
      - { eval_time: 1m, alertname: BlocksFallBack, exp_alerts: [] }
      - eval_time: 3m
        alertname: BlocksFallBack
        exp_alerts:
          - exp_labels: { severity: warn, replica: sequencer/2 }
            exp_annotations:
              summary: A rollup has produced a fallback block without mempool transactions.
              action: The sequencer logs each fallback. Check the execution client's load, and look for slow transactions.
              runbook: docs/operators/alerts.md#blocksfallback
  - name: one rollup has finished an xT with its partner long ago, another one now
    interval: 5s
    input_series:
      - { series: 'superblock_sequencer_terminations_total{replica="sequencer/1",outcome="abort"}', values: '1x72' }
      - { series: 'superblock_sequencer_terminations_total{replica="sequencer/2",outcome="commit"}', values: '0x12 1x60' }
    alert_rule_test:
      - { eval_time: 1m, alertname: FinishedWithoutPublisher, exp_alerts: [] }
      - eval_time: 3m
        alertname: FinishedWithoutPublisher
        exp_alerts:
          - exp_labels: { severity: warn, replica: sequencer/2 }
            exp_annotations:
              summary: A rollup has finished an xT with its partner, because the publisher did not respond.
              action: Its blocks go on. Check slot-service, Kafka and the sequencer's connection to Kafka.
              runbook: docs/operators/alerts.md#finishedwithoutpublisher
  - name: a sequencer withholds blocks for a moment, then for longer
    interval: 5s
    input_series:
      - { series: 'superblock_sequencer_withheld{replica="sequencer/1"}', values: '0x6 1x2 0x6 1+1x20' }
    alert_rule_test:
      - { eval_time: 45s, alertname: BlocksWithheld, exp_alerts: [] }
      - eval_time: 2m
        alertname: BlocksWithheld
        exp_alerts:
          - exp_labels: { severity: warn, replica: sequencer/1 }
            exp_annotations:
              summary: A sequencer is producing blocks but not sending them.
              action: The sequencer is waiting for the publisher. Check Kafka, and that slot-service has a leader.
              runbook: docs/operators/alerts.md#blockswithheld
  - name: the slot topic loses records, which are restored
    interval: 5s
    input_series:
      - { series: 'superblock_slot_records_lost{pod="a"}', values: '0x4 120x4 0x10' }
      - { series: 'superblock_slot_records_lost{pod="b"}', values: '0x20' }
    alert_rule_test:
      - { eval_time: 20s, alertname: SlotTopicLostRecords, exp_alerts: [] }
      - eval_time: 30s
        alertname: SlotTopicLostRecords
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: Kafka has lost the latest records of the slot topic, so no xT can start.
              action: Check the brokers' logs, disks and replicas, then run superblock restore-log.
              runbook: docs/operators/alerts.md#slottopiclostrecords
      - { eval_time: 60s, alertname: SlotTopicLostRecords, exp_alerts: [] }
  - name: a verifying client disagrees once
    interval: 5s
    input_series:
      - { series: 'superblock_blocks_verdicts_total{verdict="rejected",reason="invalid_execution"}', values: '_x12 1x100' }
      - { series: 'superblock_blocks_verdicts_total{verdict="rejected",reason="wrong_parent"}', values: '0+1x112' }
    alert_rule_test:
      - { eval_time: 50s, alertname: ExecutionDisputed, exp_alerts: [] }
      - eval_time: 70s
        alertname: ExecutionDisputed
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: A verifying client has found a rollup's block invalid.
              action: Either the sequencer is dishonest or an execution client is faulty. superblock tail block-verdict shows the block.
              runbook: docs/operators/alerts.md#executiondisputed
      - { eval_time: 8m, alertname: ExecutionDisputed, exp_alerts: [] }
  - name: a committed xT is missing from a rollup and cannot be restored
    interval: 5s
    input_series:
      - { series: 'superblock_blocks_verdicts_total{verdict="broken",reason="none"}', values: '_x12 1x100' }
    alert_rule_test:
      - { eval_time: 50s, alertname: XtBroken, exp_alerts: [] }
      - eval_time: 70s
        alertname: XtBroken
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: A committed xT is missing from a rollup and cannot be restored.
              action: superblock tail block-verdict shows the xT. Contact the teams of its rollups.
              runbook: docs/operators/alerts.md#xtbroken
  - name: two rollups run no xT with each other
    interval: 5s
    input_series:
      - { series: 'superblock_pair_suspended{chain="1",peer="2"}', values: '_x12 1x100' }
    alert_rule_test:
      - { eval_time: 50s, alertname: PairSuspended, exp_alerts: [] }
      - eval_time: 70s
        alertname: PairSuspended
        exp_alerts:
          - exp_labels: { severity: page, chain: "1", peer: "2" }
            exp_annotations:
              summary: xTs between two rollups are suspended.
              action: Find the cause and cover any loss. Only then should both admins run superblock rollup reset-roots.
              runbook: docs/operators/alerts.md#pairsuspended
  - name: a sequencer has reported a rewind that the network cannot follow
    interval: 5s
    input_series:
      - { series: 'superblock_blocks_verdicts_total{verdict="rejected",reason="below_finalized"}', values: '_x12 1x100' }
    alert_rule_test:
      - { eval_time: 50s, alertname: RewindRefused, exp_alerts: [] }
      - eval_time: 70s
        alertname: RewindRefused
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: The block store has rejected a sequencer's report of a reorg.
              action: superblock tail block-verdict shows the rollup. Compare its chain with a node that derives only from L1.
              runbook: docs/operators/alerts.md#rewindrefused
  - name: a verifying client starts again, another one stays away
    interval: 5s
    input_series:
      - { series: 'superblock_verifying_client_unresponsive{chain="1"}', values: '0x4 1x4 0x30' }
      - { series: 'superblock_verifying_client_unresponsive{chain="2"}', values: '0x4 1x34' }
    alert_rule_test:
      - { eval_time: 45s, alertname: VerifyingClientUnresponsive, exp_alerts: [] }
      - eval_time: 70s
        alertname: VerifyingClientUnresponsive
        exp_alerts:
          - exp_labels: { severity: page, chain: "2" }
            exp_annotations:
              summary: A rollup's verifying client is not verifying blocks, so the rollup cannot take part in xTs.
              action: Check whether the client is down or syncing.
              runbook: docs/operators/alerts.md#verifyingclientunresponsive
  - name: one sender's clock is ahead of its readers' for a while
    interval: 5s
    input_series:
      - { series: 'superblock_clock_ahead_seconds_max{sender="sequencer/77777",pod="a"}', values: '2x40 0x40' }
      - { series: 'superblock_clock_ahead_seconds_max{sender="sequencer/77777",pod="b"}', values: '1.9x40 0x40' }
      - { series: 'superblock_clock_ahead_seconds_max{sender="sequencer/88888",pod="a"}', values: '0.3x80' }
    alert_rule_test:
      - { eval_time: 30s, alertname: ClocksDisagree, exp_alerts: [] }
      - eval_time: 2m
        alertname: ClocksDisagree
        exp_alerts:
          - exp_labels: { severity: warn, sender: sequencer/77777 }
            exp_annotations:
              summary: A service's clock is ahead of another's.
              action: Synchronize the sender's clock. If a single pod reports all senders, synchronize that pod's clock instead.
              runbook: docs/operators/alerts.md#clocksdisagree
      - { eval_time: 5m, alertname: ClocksDisagree, exp_alerts: [] }
  - name: publishing halts
    interval: 5s
    input_series:
      - { series: 'superblock_publishing_halted', values: '0x12 1x12' }
      - { series: 'superblock_publishing_last_valid_number', values: '41x24' }
    alert_rule_test:
      - { eval_time: 50s, alertname: PublishingHalted, exp_alerts: [] }
      - eval_time: 70s
        alertname: PublishingHalted
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: superblock-service found a mismatch and has stopped publishing.
              action: Superblock 41 is the last valid one. Find the cause, then roll settlement back to it.
              runbook: docs/operators/alerts.md#publishinghalted
  - name: publishing is stuck, for a moment and then for good
    interval: 5s
    input_series:
      - { series: 'superblock_publishing_stuck', values: '0x6 1x6 0x6 1x60' }
    alert_rule_test:
      - { eval_time: 80s, alertname: PublishingStuck, exp_alerts: [] }
      - { eval_time: 3m, alertname: PublishingStuck, exp_alerts: [] }
      - eval_time: 4m
        alertname: PublishingStuck
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: A superblock is not reaching L1.
              action: Check the publishing account's balance, the fee cap and the L1 node.
              runbook: docs/operators/alerts.md#publishingstuck
  - name: finality lags behind
    interval: 5s
    input_series:
      - { series: 'superblock_l1_published_number', values: '0+5x200' }
      - { series: 'superblock_l1_finalized_number', values: '0x200' }
    alert_rule_test:
      - { eval_time: 5m, alertname: FinalityLags, exp_alerts: [] }
      - { eval_time: 9m, alertname: FinalityLags, exp_alerts: [] }
      - eval_time: 11m
        alertname: FinalityLags
        exp_alerts:
          - exp_labels: { severity: warn }
            exp_annotations:
              summary: Published superblocks are not being finalized.
              action: Check whether L1 is finalizing, and whether your L1 node is in sync.
              runbook: docs/operators/alerts.md#finalitylags
  - name: L1 reorgs
    interval: 5s
    input_series:
      - { series: 'superblock_l1_reorged_total', values: '0x12 1x300' }
    alert_rule_test:
      - { eval_time: 30s, alertname: L1Reorged, exp_alerts: [] }
      - eval_time: 2m
        alertname: L1Reorged
        exp_alerts:
          - exp_labels: { severity: warn }
            exp_annotations:
              summary: An L1 reorg has dropped a superblock.
              action: superblock-service resends it automatically. Check that it is included again.
              runbook: docs/operators/alerts.md#l1reorged
      - { eval_time: 15m, alertname: L1Reorged, exp_alerts: [] }
  - name: one superblock is rebuilt
    interval: 5s
    input_series:
      - { series: 'superblock_assembly_rebuilds_total', values: '0x12 1x300' }
    alert_rule_test:
      - { eval_time: 30s, alertname: SuperblockRebuilt, exp_alerts: [] }
      - eval_time: 2m
        alertname: SuperblockRebuilt
        exp_alerts:
          - exp_labels: { severity: warn }
            exp_annotations:
              summary: slot-service built a wrong superblock, which was rejected and is being rebuilt.
              action: Find the cause in superblock-service's log. A second occurrence within a day stops publishing.
              runbook: docs/operators/alerts.md#superblockrebuilt
      - { eval_time: 15m, alertname: SuperblockRebuilt, exp_alerts: [] }
  - name: L1 is away for a moment, then for good
    interval: 5s
    input_series:
      - { series: 'superblock_dependency_available{dependency="l1",service="slot-service"}', values: '1x5 0x3 1x10 0x30' }
    alert_rule_test:
      - { eval_time: 45s, alertname: L1Unavailable, exp_alerts: [] }
      - eval_time: 3m
        alertname: L1Unavailable
        exp_alerts:
          - exp_labels: { severity: page, service: slot-service }
            exp_annotations:
              summary: A service cannot use L1.
              action: Check the L1 node. The service's /actuator/health/dependencies shows the cause.
              runbook: docs/operators/alerts.md#l1unavailable
  - name: Kafka is away for a moment, Postgres for good
    interval: 5s
    input_series:
      - { series: 'superblock_dependency_available{dependency="kafka",service="xt-queue-service"}', values: '1x5 0x3 1x30' }
      - { series: 'superblock_dependency_available{dependency="postgres",service="xt-queue-service"}', values: '1x5 0x34' }
    alert_rule_test:
      - { eval_time: 1m, alertname: DependencyUnavailable, exp_alerts: [] }
      - eval_time: 2m
        alertname: DependencyUnavailable
        exp_alerts:
          - exp_labels: { severity: page, service: xt-queue-service, dependency: postgres }
            exp_annotations:
              summary: A service cannot use Kafka, Postgres or its execution client.
              action: Check the dependency in the label. The service's /actuator/health/dependencies shows the cause.
              runbook: docs/operators/alerts.md#dependencyunavailable
  - name: one gateway of two dies
    interval: 5s
    input_series:
      - { series: 'p2p_peers{replica="p2p-gateway/a"}', values: '1x5 stale' }
      - { series: 'p2p_peers{replica="p2p-gateway/b"}', values: '1x40' }
    alert_rule_test:
      - { eval_time: 1m, alertname: GatewayDown, exp_alerts: [] }
      - eval_time: 2m
        alertname: GatewayDown
        exp_alerts:
          - exp_labels: { severity: page, replica: p2p-gateway/a }
            exp_annotations:
              summary: A p2p-gateway no longer responds to Prometheus.
              action: Check the gateway's pod and log.
              runbook: docs/operators/alerts.md#gatewaydown
  - name: a gateway has peers and stays behind, another has none
    interval: 30s
    input_series:
      - { series: 'p2p_sync_status{chain="1",instance="a"}', values: '3x4 2x30' }
      - { series: 'p2p_peers{instance="a"}', values: '2x34' }
      - { series: 'p2p_sync_status{chain="2",instance="b"}', values: '1x34' }
      - { series: 'p2p_peers{instance="b"}', values: '0x34' }
    alert_rule_test:
      - { eval_time: 7m, alertname: GatewayBehind, exp_alerts: [] }
      - eval_time: 8m
        alertname: GatewayBehind
        exp_alerts:
          - exp_labels: { severity: warn, chain: "1" }
            exp_annotations:
              summary: A p2p-gateway is not catching up with its peers.
              action: Check that its peers serve the chain in the label.
              runbook: docs/operators/alerts.md#gatewaybehind
      - { eval_time: 8m, alertname: GatewayLostItsPeers, exp_alerts: [] }
  - name: a gateway loses its peers, another never had any
    interval: 30s
    input_series:
      - { series: 'p2p_peers{instance="a"}', values: '3x4 0x30' }
      - { series: 'p2p_peers{instance="b"}', values: '0x34' }
    alert_rule_test:
      - { eval_time: 4m, alertname: GatewayLostItsPeers, exp_alerts: [] }
      - eval_time: 5m
        alertname: GatewayLostItsPeers
        exp_alerts:
          - exp_labels: { severity: warn, instance: a }
            exp_annotations:
              summary: A p2p-gateway has lost all peers, so its preconfirmations are not delivered.
              action: Check that it can reach port 9000 of its static peers.
              runbook: docs/operators/alerts.md#gatewaylostitspeers
  - name: a gateway refuses one preconfirmation, and publishes many
    interval: 30s
    input_series:
      - { series: 'p2p_kafka_read_total{outcome="published",replica="a"}', values: '0+30x40' }
      - { series: 'p2p_kafka_read_total{outcome="refused",replica="a"}', values: '_x4 1x36' }
    alert_rule_test:
      - { eval_time: 1m, alertname: PreconfirmationsRefused, exp_alerts: [] }
      - eval_time: 3m
        alertname: PreconfirmationsRefused
        exp_alerts:
          - exp_labels: { severity: warn, replica: a }
            exp_annotations:
              summary: A p2p-gateway refuses to publish a sequencer's preconfirmations.
              action: Its log shows the chain and the reason. Compare its settings with the sequencer's.
              runbook: docs/operators/alerts.md#preconfirmationsrefused
      - { eval_time: 15m, alertname: PreconfirmationsRefused, exp_alerts: [] }
  - name: a schedule reaches five minutes far and goes no further
    interval: 30s
    input_series:
      - { series: 'p2p_schedule_end_seconds{chain="1",instance="a"}', values: '300x30' }
      - { series: 'p2p_schedule_end_seconds{chain="2",instance="a"}', values: '3000x30' }
    alert_rule_test:
      - { eval_time: 5m, alertname: ScheduleEnds, exp_alerts: [] }
      - eval_time: 7m
        alertname: ScheduleEnds
        exp_alerts:
          - exp_labels: { severity: page, chain: "1" }
            exp_annotations:
              summary: A chain's signer schedule has run out, so its preconfirmations cannot be validated.
              action: Check the URL in the gateway's schedule setting. The gateway logs why it cannot fetch the schedule.
              runbook: docs/operators/alerts.md#scheduleends
  - name: the queue dies
    interval: 1m
    input_series:
      - { series: 'superblock_queue_leads', values: '1x2 stale' }
      - { series: 'superblock_blocks_leads', values: '1x5' }
      - { series: 'superblock_known_number', values: '1x5' }
      - { series: 'superblock_console_streams', values: '0x5' }
    alert_rule_test:
      - { eval_time: 2m, alertname: ServiceDown, exp_alerts: [] }
      - eval_time: 5m
        alertname: ServiceDown
        exp_alerts:
          - exp_labels: { severity: page, service: xt-queue-service }
            exp_annotations:
              summary: No replica of a service responds to Prometheus.
              action: Check the service's pods and logs.
              runbook: docs/operators/alerts.md#servicedown
  - name: the relayer restarts, and later dies
    interval: 30s
    input_series:
      - { series: 'superblock_queue_leads', values: '1x20' }
      - { series: 'superblock_blocks_leads', values: '1x20' }
      - { series: 'superblock_known_number', values: '1x20' }
      - { series: 'superblock_console_streams', values: '0x20' }
      - { series: 'superblock_relayer_affordable_orders{chain="1",pod="a"}', values: '50x2 stale' }
      - { series: 'superblock_relayer_affordable_orders{chain="1",pod="b"}', values: '_x4 50x6 stale' }
    alert_rule_test:
      - { eval_time: 5m, alertname: ServiceDown, exp_alerts: [] }
      - eval_time: 7m
        alertname: ServiceDown
        exp_alerts:
          - exp_labels: { severity: page, service: relayer-service }
            exp_annotations:
              summary: No replica of a service responds to Prometheus.
              action: Check the service's pods and logs.
              runbook: docs/operators/alerts.md#servicedown
  - name: an L1 endpoint fails for a moment, then for good
    interval: 1m
    input_series:
      - { series: 'superblock_l1_endpoint_usable{endpoint="2"}', values: '1 0 0 1 0x6' }
    alert_rule_test:
      - { eval_time: 2m, alertname: L1EndpointLeftOut, exp_alerts: [] }
      - eval_time: 10m
        alertname: L1EndpointLeftOut
        exp_alerts:
          - exp_labels: { severity: warn, endpoint: "2" }
            exp_annotations:
              summary: An L1 endpoint is lagging or failing.
              action: Each service logs the reason.
              runbook: docs/operators/alerts.md#l1endpointleftout
  - name: an account spends 4,320 in three days
    interval: 1m
    input_series:
      - { series: 'superblock_account_spent_eth_total{account="publisher"}', values: '0+1x60' }
      - { series: 'superblock_account_balance_eth{account="publisher"}', values: '4400x55 4100x5' }
    alert_rule_test:
      - { eval_time: 55m, alertname: BalanceLow, exp_alerts: [] }
      - eval_time: 60m
        alertname: BalanceLow
        exp_alerts:
          - exp_labels: { severity: warn, account: publisher }
            exp_annotations:
              summary: An account will run out of ETH within three days.
              action: Send ETH to the address in the label.
              runbook: docs/operators/alerts.md#balancelow
  - name: a refund on one rollup is late and then sent, and one on another is on time
    interval: 1m
    input_series:
      - { series: 'superblock_relayer_overdue_seconds{chain="1"}', values: '0+60x7 0' }
      - { series: 'superblock_relayer_overdue_seconds{chain="2"}', values: '0 3 0x7' }
    alert_rule_test:
      - { eval_time: 5m, alertname: RefundOverdue, exp_alerts: [] }
      - eval_time: 6m
        alertname: RefundOverdue
        exp_alerts:
          - exp_labels: { severity: warn, chain: "1" }
            exp_annotations:
              summary: An on-chain order is still in escrow five minutes after its deadline.
              action: The relayer's log names the order, and why it cannot refund it.
              runbook: docs/operators/alerts.md#refundoverdue
      - { eval_time: 8m, alertname: RefundOverdue, exp_alerts: [] }

  - name: the relayer's ether runs out on one rollup, is refilled on another, and just suffices on a third
    interval: 1m
    input_series:
      - { series: 'superblock_relayer_key_affordable_orders{chain="1",address="0xa1"}', values: '22 21 20 19x10' }
      - { series: 'superblock_relayer_key_affordable_orders{chain="2",address="0xa1"}', values: '0x3 500x10' }
      - { series: 'superblock_relayer_key_affordable_orders{chain="3",address="0xa1"}', values: '20x13' }
    alert_rule_test:
      - { eval_time: 7m, alertname: RelayerFundsLow, exp_alerts: [] }
      - eval_time: 9m
        alertname: RelayerFundsLow
        exp_alerts:
          - exp_labels: { severity: warn, chain: "1", address: "0xa1" }
            exp_annotations:
              summary: A relayer account can pay for fewer than 20 orders on a rollup, or its balance is unknown.
              action: Send ETH to the address in the label. If there is no address, check the relayer's log.
              runbook: docs/operators/alerts.md#relayerfundslow
  - name: the audit reads for three minutes, finds a split, and is gone later
    interval: 1m
    input_series:
      - { series: 'superblock_audit_findings{finding="split-xt"}', values: '0x7 1x2 stale' }
      - { series: 'superblock_audit_unchecked', values: '1x3 0x6 stale' }
    alert_rule_test:
      - { eval_time: 7m, alertname: AuditFinding, exp_alerts: [] }
      - { eval_time: 7m, alertname: AuditIncomplete, exp_alerts: [] }
      - eval_time: 9m
        alertname: AuditFinding
        exp_alerts:
          - exp_labels: { severity: page, finding: split-xt }
            exp_annotations:
              summary: The audit has found a violation of the network's guarantees.
              action: The watchdog's log lists the affected rollups and xT or block.
              runbook: docs/operators/alerts.md#auditfinding
      - eval_time: 18m
        alertname: AuditIncomplete
        exp_alerts:
          - exp_labels: { severity: warn }
            exp_annotations:
              summary: The audit cannot check everything, or its watchdog is down.
              action: In the watchdog's log, read the lines that start with unchecked.
              runbook: docs/operators/alerts.md#auditincomplete
