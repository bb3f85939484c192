# Alerts of a Superblock network. Every metric named here is exported by a service; a test compares.
# Every rule must fire on the metrics of a real fault in some test; RulesIT checks that.
# A counter may rise before its first scrape. So rules on single events also count a new series that is above 0.
groups:
  - name: superblock-slots
    rules:
      - alert: NoLeader
        expr: (sum(superblock_leader_leading) or vector(0)) < 1
        for: 15s
        labels: { severity: page }
        annotations:
          summary: slot-service has no leader, so no xT can start.
          action: Check the replicas' logs and their connection to Kafka.
          runbook: docs/operators/alerts.md#noleader
      - alert: ServiceDown
        # A network needs no relayer, so the rule misses one only if it was there in the last day.
        expr: >-
          label_replace(absent(superblock_queue_leads), "service", "xt-queue-service", "", "")
          or label_replace(absent(superblock_blocks_leads), "service", "block-store-service", "", "")
          or label_replace(absent(superblock_known_number), "service", "superblock-service", "", "")
          or label_replace(absent(superblock_console_streams), "service", "console", "", "")
          or label_replace(
            count(last_over_time(superblock_relayer_affordable_orders[1d]))
            unless count(superblock_relayer_affordable_orders), "service", "relayer-service", "", "")
        for: 1m
        labels: { severity: page }
        annotations:
          summary: No replica of a service responds to Prometheus.
          action: Check the service's pods and logs.
          runbook: docs/operators/alerts.md#servicedown
      - alert: DependencyUnavailable
        expr: min by (service, dependency) (superblock_dependency_available{dependency!="l1"}) == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: A service cannot use Kafka, Postgres or its execution client.
          action: Check the dependency in the label. The service's /actuator/health/dependencies shows the cause.
          runbook: docs/operators/alerts.md#dependencyunavailable
      - alert: SlotsStalled
        expr: changes(max(superblock_slot_number)[1m:5s]) == 0
        for: 30s
        labels: { severity: page }
        annotations:
          summary: No slot has started for more than a minute.
          action: Check slot-service's log, its connections to L1 and Kafka, and the clocks.
          runbook: docs/operators/alerts.md#slotsstalled
      - alert: RollupHoldsUpSettlement
        expr: max by (chain) (increase(superblock_slot_left_out_total[2m])) > 0
        labels: { severity: warn }
        annotations:
          summary: A rollup is being left out of superblocks because a committed xT is not yet included.
          action: Find the lagging rollup in superblock_xts_outstanding, and check its sequencer and execution client.
          runbook: docs/operators/alerts.md#rollupholdsupsettlement
      - alert: SlotTopicLostRecords
        expr: max(superblock_slot_records_lost) > 0
        labels: { severity: page }
        annotations:
          summary: Kafka has lost the latest records of the slot topic, so no xT can start.
          action: Check the brokers' logs, disks and replicas, then run superblock restore-log.
          runbook: docs/operators/alerts.md#slottopiclostrecords
  - name: superblock-rollups
    rules:
      - alert: RollupStalled
        # A dead sequencer has no series, so the rule looks at all that were there in the last day.
        expr: >-
          count by (replica) (last_over_time(superblock_sequencer_block_delay_seconds_count[1d]))
          unless sum by (replica) (increase(superblock_sequencer_block_delay_seconds_count[1m])) > 0
        for: 15s
        labels: { severity: page }
        annotations:
          summary: A rollup has not produced a block for over a minute.
          action: Check its execution client, its sequencer, and op-node if it has one.
          runbook: docs/operators/alerts.md#rollupstalled
      - alert: RollupUnresponsive
        # slot-service measures this, so it also covers a sequencer that this Prometheus does not scrape.
        expr: max by (chain) (superblock_rollup_head_age_seconds) > 15
        for: 1m
        labels: { severity: page }
        annotations:
          summary: The network has not accepted a block from a rollup for over a minute.
          action: Check the rollup's sequencer or contact its team. If all rollups are affected, check block-store-service.
          runbook: docs/operators/alerts.md#rollupunresponsive
      - alert: BlocksLate
        expr: max by (replica) (superblock_sequencer_block_delay_seconds_max) > 0.25
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: A rollup's blocks are repeatedly late.
          action: Check the execution client's load. An OP Stack block may also be waiting for a delayed decision.
          runbook: docs/operators/alerts.md#blockslate
      - alert: BlocksFallBack
        expr: sum by (replica) (increase(superblock_sequencer_fallbacks_total[5m])) > 0
        labels: { severity: warn }
        annotations:
          summary: A rollup has produced a fallback block without mempool transactions.
          action: The sequencer logs each fallback. Check the execution client's load, and look for slow transactions.
          runbook: docs/operators/alerts.md#blocksfallback
      - alert: FinishedWithoutPublisher
        expr: sum by (replica) (increase(superblock_sequencer_terminations_total[5m])) > 0
        labels: { severity: warn }
        annotations:
          summary: A rollup has finished an xT with its partner, because the publisher did not respond.
          action: Its blocks go on. Check slot-service, Kafka and the sequencer's connection to Kafka.
          runbook: docs/operators/alerts.md#finishedwithoutpublisher
      - alert: BlocksWithheld
        expr: max by (replica) (superblock_sequencer_withheld) > 0
        for: 30s
        labels: { severity: warn }
        annotations:
          summary: A sequencer is producing blocks but not sending them.
          action: The sequencer is waiting for the publisher. Check Kafka, and that slot-service has a leader.
          runbook: docs/operators/alerts.md#blockswithheld
      - alert: SequencerAlarm
        expr: >-
          sum by (replica, kind) (
            (superblock_sequencer_alarms_total unless last_over_time(superblock_sequencer_alarms_total[1h] offset 5m))
            or increase(superblock_sequencer_alarms_total[5m])) > 0
        labels: { severity: page }
        annotations:
          summary: A sequencer has reported a fault.
          action: GET /api/v1/sequencer and the sequencer's log show the alarm.
          runbook: docs/operators/alerts.md#sequenceralarm
      - alert: ExecutionDisputed
        expr: sum(superblock_blocks_verdicts_total{reason="invalid_execution"}) - (sum(superblock_blocks_verdicts_total{reason="invalid_execution"} offset 5m) or vector(0)) > 0
        labels: { severity: page }
        annotations:
          summary: A verifying client has found a rollup's block invalid.
          action: Either the sequencer is dishonest or an execution client is faulty. superblock tail block-verdict shows the block.
          runbook: docs/operators/alerts.md#executiondisputed
      - alert: XtBroken
        expr: sum(superblock_blocks_verdicts_total{verdict="broken"}) - (sum(superblock_blocks_verdicts_total{verdict="broken"} offset 5m) or vector(0)) > 0
        labels: { severity: page }
        annotations:
          summary: A committed xT is missing from a rollup and cannot be restored.
          action: superblock tail block-verdict shows the xT. Contact the teams of its rollups.
          runbook: docs/operators/alerts.md#xtbroken
      - alert: PairSuspended
        expr: max by (chain, peer) (superblock_pair_suspended) > 0
        labels: { severity: page }
        annotations:
          summary: xTs between two rollups are suspended.
          action: Find the cause and cover any loss. Only then should both admins run superblock rollup reset-roots.
          runbook: docs/operators/alerts.md#pairsuspended
      - alert: RewindRefused
        expr: sum(superblock_blocks_verdicts_total{reason=~"below_finalized|invalid_rewind"}) - (sum(superblock_blocks_verdicts_total{reason=~"below_finalized|invalid_rewind"} offset 5m) or vector(0)) > 0
        labels: { severity: page }
        annotations:
          summary: The block store has rejected a sequencer's report of a reorg.
          action: superblock tail block-verdict shows the rollup. Compare its chain with a node that derives only from L1.
          runbook: docs/operators/alerts.md#rewindrefused
      - alert: VerifyingClientUnresponsive
        expr: max by (chain) (superblock_verifying_client_unresponsive) > 0
        for: 30s
        labels: { severity: page }
        annotations:
          summary: A rollup's verifying client is not verifying blocks, so the rollup cannot take part in xTs.
          action: Check whether the client is down or syncing.
          runbook: docs/operators/alerts.md#verifyingclientunresponsive
  - name: superblock-xts
    rules:
      - alert: XtsTimeOut
        expr: sum(rate(superblock_scp_decisions_total{outcome="timeout"}[5m])) > 0.1
        labels: { severity: warn }
        annotations:
          summary: xTs are timing out while they wait for votes.
          action: superblock tail slot --type decided shows the unresponsive rollup. Check its sequencer and execution client.
          runbook: docs/operators/alerts.md#xtstimeout
      - alert: QueueGrowsOld
        expr: max(superblock_queue_oldest_seconds) > 120
        for: 1m
        labels: { severity: warn }
        annotations:
          summary: An xT has been queued for over two minutes.
          action: Check whether its rollups are overloaded or stalled, and that slot-service has a leader.
          runbook: docs/operators/alerts.md#queuegrowsold
      - alert: QueueCannotReadAccounts
        expr: >-
          sum by (chain) (rate(superblock_queue_account_reads_total{result="no_response"}[5m]))
          / sum by (chain) (rate(superblock_queue_account_reads_total[5m])) > 0.5
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: The queue admits xTs of chain {{ $labels.chain }} without checking their funds.
          action: Check that the queue can reach the rollup's registered endpoint.
          runbook: docs/operators/alerts.md#queuecannotreadaccounts
      - alert: PlanningNodeFails
        expr: >-
          sum by (chain) (rate(superblock_queue_planning_calls_total{result!="responded"}[5m]))
          / sum by (chain) (rate(superblock_queue_planning_calls_total[5m])) > 0.5
        for: 2m
        labels: { severity: page }
        annotations:
          summary: Simulations on chain {{ $labels.chain }} are failing, so its xTs cannot be planned or prepared.
          action: The result label of superblock_queue_planning_calls_total shows whether the node or the mailbox is at fault.
          runbook: docs/operators/alerts.md#planningnodefails
      - alert: PlanningNodeSlow
        expr: >-
          sum by (chain) (rate(superblock_queue_plan_rounds_total{result="slow"}[10m]))
          / sum by (chain) (rate(superblock_queue_plan_rounds_total[10m])) > 0.5
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: Most simulations on chain {{ $labels.chain }} take over a second.
          action: Give the rollup's planning node more CPU, or move it closer to the queue.
          runbook: docs/operators/alerts.md#planningnodeslow
      - alert: PlansContradicted
        expr: >-
          sum by (chain) (rate(superblock_queue_plan_votes_total{result="contradicted"}[10m]))
          / sum by (chain) (rate(superblock_queue_plan_votes_total[10m])) > 0.5
          and sum by (chain) (increase(superblock_queue_plan_votes_total{result="contradicted"}[10m])) > 10
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: The sequencer of chain {{ $labels.chain }} votes against most xTs that passed simulation on the same state.
          action: Check that the rollup's planning node runs the same client version and forks as its sequencer.
          runbook: docs/operators/alerts.md#planscontradicted
      - alert: DeadLetters
        expr: >-
          sum by (topic, reason) (
            (superblock_dead_letters_total unless last_over_time(superblock_dead_letters_total[1h] offset 5m))
            or increase(superblock_dead_letters_total[5m])) > 0
        labels: { severity: warn }
        annotations:
          summary: A service has rejected Kafka records.
          action: superblock tail <topic>.dlt shows the records and the reasons. An unknown key may have just been registered.
          runbook: docs/operators/alerts.md#deadletters
      - alert: ClocksDisagree
        expr: max by (sender) (superblock_clock_ahead_seconds_max) > 0.5
        for: 1m
        labels: { severity: warn }
        annotations:
          summary: A service's clock is ahead of another's.
          action: Synchronize the sender's clock. If a single pod reports all senders, synchronize that pod's clock instead.
          runbook: docs/operators/alerts.md#clocksdisagree
  - name: superblock-l1
    rules:
      - alert: L1Unavailable
        expr: min by (service) (superblock_dependency_available{dependency="l1"}) == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: A service cannot use L1.
          action: Check the L1 node. The service's /actuator/health/dependencies shows the cause.
          runbook: docs/operators/alerts.md#l1unavailable
      - alert: L1EndpointLeftOut
        expr: min by (endpoint) (superblock_l1_endpoint_usable) == 0
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: An L1 endpoint is lagging or failing.
          action: Each service logs the reason.
          runbook: docs/operators/alerts.md#l1endpointleftout
      - alert: BalanceLow
        expr: >-
          min by (account, address, replica) (superblock_account_balance_eth) <= 3 * 86400 *
          avg_over_time(sum by (account, address, replica) (rate(superblock_account_spent_eth_total[5m]))[1d:1m])
        for: 1m
        labels: { severity: warn }
        annotations:
          summary: An account will run out of ETH within three days.
          action: Send ETH to the address in the label.
          runbook: docs/operators/alerts.md#balancelow
      - alert: PublishingHalted
        expr: max(superblock_publishing_halted) > 0
        labels: { severity: page }
        annotations:
          summary: superblock-service found a mismatch and has stopped publishing.
          action: 'Superblock {{ with query "max(superblock_publishing_last_valid_number)" }}{{ . | first | value }}{{ end }} is the last valid one. Find the cause, then roll settlement back to it.'
          runbook: docs/operators/alerts.md#publishinghalted
      - alert: SuperblockRebuilt
        expr: >-
          sum(
            (superblock_assembly_rebuilds_total unless last_over_time(superblock_assembly_rebuilds_total[1h] offset 10m))
            or increase(superblock_assembly_rebuilds_total[10m])) > 0
        labels: { severity: warn }
        annotations:
          summary: slot-service built a wrong superblock, which was rejected and is being rebuilt.
          action: Find the cause in superblock-service's log. A second occurrence within a day stops publishing.
          runbook: docs/operators/alerts.md#superblockrebuilt
      - alert: PublishingStuck
        expr: max(superblock_publishing_stuck) > 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: A superblock is not reaching L1.
          action: Check the publishing account's balance, the fee cap and the L1 node.
          runbook: docs/operators/alerts.md#publishingstuck
      - alert: FinalityLags
        expr: max(superblock_l1_published_number) - max(superblock_l1_finalized_number) > 300
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: Published superblocks are not being finalized.
          action: Check whether L1 is finalizing, and whether your L1 node is in sync.
          runbook: docs/operators/alerts.md#finalitylags
      - alert: L1Reorged
        expr: >-
          sum(
            (superblock_l1_reorged_total unless last_over_time(superblock_l1_reorged_total[1h] offset 10m))
            or increase(superblock_l1_reorged_total[10m])) > 0
        labels: { severity: warn }
        annotations:
          summary: An L1 reorg has dropped a superblock.
          action: superblock-service resends it automatically. Check that it is included again.
          runbook: docs/operators/alerts.md#l1reorged
  - name: superblock-p2p
    rules:
      - alert: GatewayDown
        # A network needs no gateway, so the rule looks at all that were there in the last day.
        expr: count by (replica) (last_over_time(p2p_peers[1d])) unless count by (replica) (p2p_peers)
        for: 1m
        labels: { severity: page }
        annotations:
          summary: A p2p-gateway no longer responds to Prometheus.
          action: Check the gateway's pod and log.
          runbook: docs/operators/alerts.md#gatewaydown
      - alert: GatewayBehind
        expr: min by (chain) (p2p_sync_status and on (instance) (p2p_peers > 0)) < 3
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: A p2p-gateway is not catching up with its peers.
          action: Check that its peers serve the chain in the label.
          runbook: docs/operators/alerts.md#gatewaybehind
      - alert: GatewayLostItsPeers
        expr: p2p_peers == 0 and max_over_time(p2p_peers[1h]) > 0
        for: 2m
        labels: { severity: warn }
        annotations:
          summary: A p2p-gateway has lost all peers, so its preconfirmations are not delivered.
          action: Check that it can reach port 9000 of its static peers.
          runbook: docs/operators/alerts.md#gatewaylostitspeers
      - alert: PreconfirmationsRefused
        expr: >-
          sum by (replica) (
            (p2p_kafka_read_total{outcome="refused"} unless last_over_time(p2p_kafka_read_total[1h] offset 10m))
            or increase(p2p_kafka_read_total{outcome="refused"}[10m])) > 0
        labels: { severity: warn }
        annotations:
          summary: A p2p-gateway refuses to publish a sequencer's preconfirmations.
          action: Its log shows the chain and the reason. Compare its settings with the sequencer's.
          runbook: docs/operators/alerts.md#preconfirmationsrefused
      - alert: ScheduleEnds
        expr: min by (chain) (p2p_schedule_end_seconds) < time()
        for: 1m
        labels: { severity: page }
        annotations:
          summary: A chain's signer schedule has run out, so its preconfirmations cannot be validated.
          action: Check the URL in the gateway's schedule setting. The gateway logs why it cannot fetch the schedule.
          runbook: docs/operators/alerts.md#scheduleends
  - name: superblock-relayer
    rules:
      - alert: RelayerFundsLow
        # The gauge is NaN while the relayer cannot read its balances, and NaN passes no comparison.
        expr: >-
          count by (chain, address) (superblock_relayer_key_affordable_orders < 20)
          or count by (chain) (superblock_relayer_affordable_orders unless superblock_relayer_affordable_orders >= 0)
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: A relayer account can pay for fewer than 20 orders on a rollup, or its balance is unknown.
          action: Send ETH to the address in the label. If there is no address, check the relayer's log.
          runbook: docs/operators/alerts.md#relayerfundslow
      - alert: RefundOverdue
        expr: max by (chain) (superblock_relayer_overdue_seconds) > 300
        labels: { severity: warn }
        annotations:
          summary: An on-chain order is still in escrow five minutes after its deadline.
          action: The relayer's log names the order, and why it cannot refund it.
          runbook: docs/operators/alerts.md#refundoverdue
  - name: superblock-audit
    rules:
      - alert: AuditFinding
        expr: max by (finding) (superblock_audit_findings) > 0
        labels: { severity: page }
        annotations:
          summary: The audit has found a violation of the network's guarantees.
          action: The watchdog's log lists the affected rollups and xT or block.
          runbook: docs/operators/alerts.md#auditfinding
      - alert: AuditIncomplete
        # A network needs no watchdog, so the rule misses one only if it was there in the last day.
        expr: >-
          max(superblock_audit_unchecked) > 0
          or (count(last_over_time(superblock_audit_unchecked[1d])) unless count(superblock_audit_unchecked))
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: The audit cannot check everything, or its watchdog is down.
          action: In the watchdog's log, read the lines that start with unchecked.
          runbook: docs/operators/alerts.md#auditincomplete
