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
          summary: No slot-service replica leads.
          action: Look at the replicas' logs and at Kafka; without a leader no xT starts.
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
          action: Look at the pods and the log of the service.
          runbook: docs/operators/alerts.md#servicedown
      - alert: DependencyUnavailable
        expr: min by (service, dependency) (superblock_dependency_available{dependency!="l1"}) == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: A service cannot use Kafka, Postgres or its execution client.
          action: Look at the dependency in the label; /actuator/health/dependencies of the service has the reason.
          runbook: docs/operators/alerts.md#dependencyunavailable
      - alert: SlotsStalled
        expr: changes(max(superblock_slot_number)[1m:5s]) == 0
        for: 30s
        labels: { severity: page }
        annotations:
          summary: No slot has started for more than a minute.
          action: Look at slot-service's log and health (L1, Kafka), and at the clocks.
          runbook: docs/operators/alerts.md#slotsstalled
      - alert: RollupHoldsUpSettlement
        expr: max by (chain) (increase(superblock_slot_left_out_total[2m])) > 0
        labels: { severity: warn }
        annotations:
          summary: What a rollup shares with others cannot settle.
          action: Find the rollup with outstanding xTs by superblock slots, and look at its sequencer and its execution client.
          runbook: docs/operators/alerts.md#rollupholdsupsettlement
      - alert: SlotTopicLostRecords
        expr: max(superblock_slot_records_lost) > 0
        labels: { severity: page }
        annotations:
          summary: Kafka has lost the last records of the slot topic.
          action: Look at the brokers' logs, disks and replicas, then run superblock restore-log. No xT starts before.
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
          summary: A rollup has made no block for a minute.
          action: Look at its execution client, at its sequencer, and at op-node if it has one.
          runbook: docs/operators/alerts.md#rollupstalled
      - alert: RollupUnresponsive
        # slot-service measures this, so it also covers a sequencer that this Prometheus does not scrape.
        expr: max by (chain) (superblock_rollup_head_age_seconds) > 15
        for: 1m
        labels: { severity: page }
        annotations:
          summary: The network has accepted no block of a rollup for more than a minute.
          action: Check the rollup's sequencer or tell its team. If no rollup responds, check block-store-service.
          runbook: docs/operators/alerts.md#rollupunresponsive
      - alert: BlocksLate
        expr: max by (replica) (superblock_sequencer_block_delay_seconds_max) > 0.25
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: A rollup's blocks are late again and again.
          action: Look at the load of its execution client. An OP rollup's block may also wait for a late decision.
          runbook: docs/operators/alerts.md#blockslate
      - alert: BlocksFallBack
        expr: sum by (replica) (increase(superblock_sequencer_fallbacks_total[5m])) > 0
        labels: { severity: warn }
        annotations:
          summary: A rollup has made a block without its users' transactions.
          action: The sequencer's log names the blocks. Look at the load of its execution client, and at slow transactions.
          runbook: docs/operators/alerts.md#blocksfallback
      - alert: BlocksWithheld
        expr: max by (replica) (superblock_sequencer_withheld) > 0
        for: 30s
        labels: { severity: warn }
        annotations:
          summary: A rollup makes blocks that nobody else sees.
          action: Its sequencer waits for the publisher's response. Check Kafka, and whether a slot-service leads.
          runbook: docs/operators/alerts.md#blockswithheld
      - alert: SequencerAlarm
        expr: >-
          sum by (replica, kind) (
            (superblock_sequencer_alarms_total unless last_over_time(superblock_sequencer_alarms_total[1h] offset 5m))
            or increase(superblock_sequencer_alarms_total[5m])) > 0
        labels: { severity: page }
        annotations:
          summary: A sequencer reports what a person must look at.
          action: GET /api/v1/sequencer and its log say what it is.
          runbook: docs/operators/alerts.md#sequenceralarm
      - alert: ExecutionDisputed
        expr: sum(superblock_blocks_verdicts_total{reason="invalid_execution"}) - (sum(superblock_blocks_verdicts_total{reason="invalid_execution"} offset 5m) or vector(0)) > 0
        labels: { severity: page }
        annotations:
          summary: A verifying client found a block invalid that its rollup's client had built.
          action: The rollup's sequencer lies, or one of the two clients has a fault. superblock tail block-verdict names the block.
          runbook: docs/operators/alerts.md#executiondisputed
      - alert: XtBroken
        expr: sum(superblock_blocks_verdicts_total{verdict="broken"}) - (sum(superblock_blocks_verdicts_total{verdict="broken"} offset 5m) or vector(0)) > 0
        labels: { severity: page }
        annotations:
          summary: A committed xT is missing from a rollup and cannot be restored.
          action: superblock tail block-verdict names it. Tell the teams of its rollups.
          runbook: docs/operators/alerts.md#xtbroken
      - alert: PairSuspended
        expr: max by (chain, peer) (superblock_pair_suspended) > 0
        labels: { severity: page }
        annotations:
          summary: Two rollups run no xT with each other.
          action: Find the cause, make good any loss, and only then have both admins run superblock rollup reset-roots.
          runbook: docs/operators/alerts.md#pairsuspended
      - alert: RewindRefused
        expr: sum(superblock_blocks_verdicts_total{reason=~"below_finalized|invalid_rewind"}) - (sum(superblock_blocks_verdicts_total{reason=~"below_finalized|invalid_rewind"} offset 5m) or vector(0)) > 0
        labels: { severity: page }
        annotations:
          summary: A sequencer has reported a rewind that the network cannot follow.
          action: superblock tail block-verdict names the rollup. Compare its chain with a node that reads only L1.
          runbook: docs/operators/alerts.md#rewindrefused
      - alert: VerifyingClientUnresponsive
        expr: max by (chain) (superblock_verifying_client_unresponsive) > 0
        for: 30s
        labels: { severity: page }
        annotations:
          summary: A rollup's verifying client gives no verdict.
          action: None of its blocks is accepted, so it takes no xT. Look whether the client is away or syncing.
          runbook: docs/operators/alerts.md#verifyingclientunresponsive
  - name: superblock-xts
    rules:
      - alert: XtsTimeOut
        expr: sum(rate(superblock_scp_decisions_total{outcome="timeout"}[5m])) > 0.1
        labels: { severity: warn }
        annotations:
          summary: xTs abort because votes do not come in time.
          action: superblock tail slot --type decided names the unresponsive chain; look at its sequencer and node.
          runbook: docs/operators/alerts.md#xtstimeout
      - alert: QueueGrowsOld
        expr: max(superblock_queue_oldest_seconds) > 120
        for: 1m
        labels: { severity: warn }
        annotations:
          summary: xTs wait for more than two minutes.
          action: More xTs come than the chains they touch can take; or none starts (see NoLeader).
          runbook: docs/operators/alerts.md#queuegrowsold
      - alert: QueueCannotReadAccounts
        expr: >-
          sum by (chain) (rate(superblock_queue_account_reads_total{result="no_response"}[5m]))
          / sum by (chain) (rate(superblock_queue_account_reads_total[5m])) > 0.5
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: The queue admits xTs of chain {{ $labels.chain }} without checking their funds.
          action: Make sure that the queue reaches the endpoint that this rollup has registered.
          runbook: docs/operators/alerts.md#queuecannotreadaccounts
      - alert: PlanningNodeFails
        expr: >-
          sum by (chain) (rate(superblock_queue_planning_calls_total{result!="responded"}[5m]))
          / sum by (chain) (rate(superblock_queue_planning_calls_total[5m])) > 0.5
        for: 2m
        labels: { severity: page }
        annotations:
          summary: Simulations on chain {{ $labels.chain }} fail, so none of its xTs is planned or prepared.
          action: The label result of superblock_queue_planning_calls says whether to mend the node or the mailbox.
          runbook: docs/operators/alerts.md#planningnodefails
      - alert: PlanningNodeSlow
        expr: >-
          sum by (chain) (rate(superblock_queue_plan_rounds_total{result="slow"}[10m]))
          / sum by (chain) (rate(superblock_queue_plan_rounds_total[10m])) > 0.5
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: Most rounds of plans on chain {{ $labels.chain }} take over a second.
          action: Give the rollup's planning node more CPU, or a shorter way to the queue.
          runbook: docs/operators/alerts.md#planningnodeslow
      - alert: PlansContradicted
        expr: >-
          sum by (chain) (rate(superblock_queue_plan_votes_total{result="contradicted"}[10m]))
          / sum by (chain) (rate(superblock_queue_plan_votes_total[10m])) > 0.5
          and sum by (chain) (increase(superblock_queue_plan_votes_total{result="contradicted"}[10m])) > 10
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: The sequencer of chain {{ $labels.chain }} votes against most plans that were made for its state.
          action: Check that the rollup's planning node runs the same client version and forks as its sequencer.
          runbook: docs/operators/alerts.md#planscontradicted
      - alert: DeadLetters
        expr: >-
          sum by (topic, reason) (
            (superblock_dead_letters_total unless last_over_time(superblock_dead_letters_total[1h] offset 5m))
            or increase(superblock_dead_letters_total[5m])) > 0
        labels: { severity: warn }
        annotations:
          summary: Records were refused.
          action: superblock tail <topic>.dlt says which and why; an unknown key may be one that was just registered.
          runbook: docs/operators/alerts.md#deadletters
      - alert: ClocksDisagree
        expr: max by (sender) (superblock_clock_ahead_seconds_max) > 0.5
        for: 1m
        labels: { severity: warn }
        annotations:
          summary: A service's clock is ahead of another's.
          action: Synchronise the sender's machine; where one pod says so of all senders, that pod's own.
          runbook: docs/operators/alerts.md#clocksdisagree
  - name: superblock-l1
    rules:
      - alert: L1Unavailable
        expr: min by (service) (superblock_dependency_available{dependency="l1"}) == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: A service cannot use L1.
          action: Look at the L1 node; /actuator/health/dependencies of the service has the reason.
          runbook: docs/operators/alerts.md#l1unavailable
      - alert: L1EndpointLeftOut
        expr: min by (endpoint) (superblock_l1_endpoint_usable) == 0
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: One of the L1 endpoints lags or fails.
          action: The log of each service has the reason.
          runbook: docs/operators/alerts.md#l1endpointleftout
      - alert: BalanceLow
        expr: >-
          min by (account, address, replica) (superblock_account_balance_eth) <= 3 * 86400 *
          avg_over_time(sum by (account, address, replica) (rate(superblock_account_spent_eth_total[5m]))[1d:1m])
        for: 1m
        labels: { severity: warn }
        annotations:
          summary: An account has money for less than three days.
          action: Send ether to the address in the label.
          runbook: docs/operators/alerts.md#balancelow
      - alert: PublishingHalted
        expr: max(superblock_publishing_halted) > 0
        labels: { severity: page }
        annotations:
          summary: superblock-service found a mismatch and has stopped publishing.
          action: 'Superblock {{ with query "max(superblock_publishing_last_valid_number)" }}{{ . | first | value }}{{ end }} is the last valid one. When the cause is known, settlement rolls back to it.'
          runbook: docs/operators/alerts.md#publishinghalted
      - alert: SuperblockRebuilt
        expr: >-
          sum(
            (superblock_assembly_rebuilds_total unless last_over_time(superblock_assembly_rebuilds_total[1h] offset 10m))
            or increase(superblock_assembly_rebuilds_total[10m])) > 0
        labels: { severity: warn }
        annotations:
          summary: The leader built a wrong superblock, which was refused and is built again.
          action: Find the cause in superblock-service's log. A second one within a day stops publishing.
          runbook: docs/operators/alerts.md#superblockrebuilt
      - alert: PublishingStuck
        expr: max(superblock_publishing_stuck) > 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: A superblock does not get onto L1.
          action: Look at the publisher's balance, the fee cap and the L1 node.
          runbook: docs/operators/alerts.md#publishingstuck
      - alert: FinalityLags
        expr: max(superblock_l1_published_number) - max(superblock_l1_finalized_number) > 300
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: Published superblocks do not become final.
          action: Look whether L1 itself finalizes.
          runbook: docs/operators/alerts.md#finalitylags
      - alert: L1Reorged
        expr: >-
          sum(
            (superblock_l1_reorged_total unless last_over_time(superblock_l1_reorged_total[1h] offset 10m))
            or increase(superblock_l1_reorged_total[10m])) > 0
        labels: { severity: warn }
        annotations:
          summary: A superblock lost its L1 block.
          action: It is sent again by itself; look whether it gets included.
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
          action: Look at its pod and its log.
          runbook: docs/operators/alerts.md#gatewaydown
      - alert: GatewayBehind
        expr: min by (chain) (p2p_sync_status and on (instance) (p2p_peers > 0)) < 3
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: A p2p-gateway has peers and does not catch up with them.
          action: Make sure that its peers carry the chain in the label.
          runbook: docs/operators/alerts.md#gatewaybehind
      - alert: GatewayLostItsPeers
        expr: p2p_peers == 0 and max_over_time(p2p_peers[1h]) > 0
        for: 2m
        labels: { severity: warn }
        annotations:
          summary: A p2p-gateway had peers and has none any more.
          action: Nobody hears its promises. Look at the way from it to port 9000 of its static peers.
          runbook: docs/operators/alerts.md#gatewaylostitspeers
      - alert: PreconfirmationsRefused
        expr: >-
          sum by (replica) (
            (p2p_kafka_read_total{outcome="refused"} unless last_over_time(p2p_kafka_read_total[1h] offset 10m))
            or increase(p2p_kafka_read_total{outcome="refused"}[10m])) > 0
        labels: { severity: warn }
        annotations:
          summary: A p2p-gateway refuses to publish a sequencer's preconfirmations.
          action: Its log names the chain and the reason. Compare its settings with the sequencer's.
          runbook: docs/operators/alerts.md#preconfirmationsrefused
      - alert: ScheduleEnds
        expr: min by (chain) (p2p_schedule_end_seconds) < time()
        for: 1m
        labels: { severity: page }
        annotations:
          summary: A chain's schedule has ended, and no promise of it can be validated.
          action: Look at the address in the gateway's setting schedule; its log says what it returns.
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
          summary: A key of the relayer has ether for fewer than 20 orders on a rollup, or its balance is unknown.
          action: Send ether to the address in the label. Without one, the relayer's log says why it cannot read.
          runbook: docs/operators/alerts.md#relayerfundslow
  - name: superblock-audit
    rules:
      - alert: AuditFinding
        expr: max by (finding) (superblock_audit_findings) > 0
        labels: { severity: page }
        annotations:
          summary: The audit has found that the network broke a promise.
          action: Read the watchdog's log, which names the rollups and the xT or the head.
          runbook: docs/operators/alerts.md#auditfinding
      - alert: AuditIncomplete
        # A network needs no watchdog, so the rule misses one only if it was there in the last day.
        expr: >-
          max(superblock_audit_unchecked) > 0
          or (count(last_over_time(superblock_audit_unchecked[1d])) unless count(superblock_audit_unchecked))
        for: 5m
        labels: { severity: warn }
        annotations:
          summary: The audit cannot check everything, or its watchdog is gone.
          action: Read the lines of the watchdog's log that start with unchecked.
          runbook: docs/operators/alerts.md#auditincomplete
