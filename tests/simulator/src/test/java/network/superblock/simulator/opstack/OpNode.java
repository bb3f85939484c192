package network.superblock.simulator.opstack;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.OpAttributes;
import network.superblock.sequencer.domain.api.OpRules;
import network.superblock.sequencer.domain.api.RestartNote;
import network.superblock.simulator.Dice;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.clock.VirtualClock;
import network.superblock.simulator.ethereum.Blocks;
import network.superblock.simulator.ethereum.ClientConnection;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.ethereum.ExecutionClient;
import network.superblock.simulator.invariant.Violation;

/**
 * An op-node that sequences. It starts a job on each head, asks for the payload shortly before the
 * block is due, and makes that block the head. It skips no height, and catches up when it is late.
 * Under op-conductor it stands for the op-nodes of all members.
 */
public final class OpNode {

  /** The rollup finalizes a block when so many follow it. No rewind goes deeper. */
  public static final int FINAL_DEPTH = 8;

  /** No block is later than this, unless its sequencer {@link #mayWait}. */
  public static final Duration LONGEST_DELAY = Duration.ofSeconds(3);

  private static final Duration SEALING = Duration.ofMillis(50);
  private static final int RETRY_MILLIS = 100;
  private static final int TIMEOUT_MILLIS = 10_000;

  private final VirtualClock clock;
  private final Dice dice;
  private final ExecutionClient client;
  private final Blocks blocks;
  private final Duration blockTime;

  /** The blocks that op-node derives from L1 next. It builds an empty one for an empty entry. */
  private final Deque<Optional<ExecutedBlock>> derived = new ArrayDeque<>();

  private final List<OpMember> members = new ArrayList<>();
  private final Set<Hash32> exposed = new HashSet<>();
  private int leader;
  private boolean losesLeadWithPayload;
  private boolean isJobLost;

  /** op-node has sequenced the head, and no client has it yet. */
  private boolean isHeadInMemory;

  private ExecutedBlock head;
  private ExecutedBlock finalized;
  private long bypassUntil;
  private Duration l1Depth = OpRules.DEFAULT.minL1Depth();

  /** Counts L1's reorgs and op-node's crashes. Each gives the later blocks other attributes. */
  private int origin;

  /** Counts the steps, so that a reset cancels the one that is under way. */
  private long step;

  public OpNode(
      VirtualClock clock, Dice dice, ExecutionClient client, Blocks blocks, Duration blockTime) {
    this.clock = clock;
    this.dice = dice;
    this.client = client;
    this.blocks = blocks;
    this.blockTime = blockTime;
    this.head = client.head();
    this.finalized = head;
  }

  public void start() {
    next(0, this::startJob);
  }

  /** Adds a machine. The first one leads, and its operator has just switched the mode on. */
  public OpMember addMember(ClientConnection connection) {
    var note = members.isEmpty() ? new RestartNote(false, List.of(head.hash())) : RestartNote.OPEN;
    members.add(new OpMember(connection, note));
    return members.getLast();
  }

  /** From now on this process responds at the member's port. */
  public EngineProxy connect(OpMember member, RunningProcess process) {
    var port = new EngineProxy(process, member, blocks);
    member.listen(port);
    return port;
  }

  public OpMember leader() {
    return members.get(leader);
  }

  /** Returns the leader's position in the order in which the members were added. */
  public int leaderIndex() {
    return leader;
  }

  /** Returns whether a restart or an open vote lets the leader wait for the network now. */
  public boolean mayWait() {
    return leader().port().filter(EngineProxy::mayWait).isPresent();
  }

  /** Returns whether an event of "What can still break an xT" has hit the block on this parent. */
  public boolean isExposed(Hash32 parent) {
    return exposed.contains(parent);
  }

  /** A partner's lie may take the next block from the xTs that were voted on for it. */
  public void exposeNextBlock() {
    exposed.add(head.hash());
  }

  /** op-conductor gives the lead to the next member. */
  public void moveLead() {
    leader = (leader + 1) % members.size();
    start();
  }

  /** The lead moves when the leader has handed out its next block, so that block is dropped. */
  public void moveLeadWithNextPayload() {
    losesLeadWithPayload = true;
  }

  /** op-node is killed, forgets a block that no client has, and returns with other attributes. */
  public void crashFor(long millis) {
    origin++;
    if (isHeadInMemory) {
      head = blocks.parentOf(head);
      isHeadInMemory = false;
    }
    next(millis, this::startJob);
  }

  /**
   * The leader's client is killed, and loses op-node's job and its last blocks. They come back with
   * op-node's next fork choice, as they do from the sequencer's journal.
   */
  public void crashClientFor(long millis, int lostBlocks) {
    leader().connection().goAwayFor(millis);
    isJobLost = true;
    client.loseBlocks(lostBlocks);
  }

  public ExecutedBlock finalized() {
    return finalized;
  }

  /** The operator points op-node at the client for so many milliseconds. */
  public void bypassFor(long millis) {
    bypassUntil = clock.millis() + millis;
    start();
  }

  /** The operator chooses how much older than each block its L1 origin is. */
  public void keepL1Depth(Duration depth) {
    l1Depth = depth;
  }

  /** L1 takes the origin of the last blocks. op-node builds the same heights again. */
  public void reorg(int depth) {
    origin++;
    rewind(depth);
  }

  /** The sequencing window of the last blocks ends. op-node derives empty ones in their place. */
  public void endWindow(int depth) {
    origin++;
    rewind(depth).forEach(_ -> derived.add(Optional.empty()));
  }

  /** The client loses its last blocks. op-node derives the same ones from the batcher's data. */
  public void deriveAgain(int depth) {
    rewind(depth).forEach(block -> derived.add(Optional.of(block)));
  }

  /** Returns the abandoned blocks, oldest first. */
  private List<ExecutedBlock> rewind(int depth) {
    var abandoned = new ArrayList<ExecutedBlock>();
    while (abandoned.size() < depth && !head.ref().equals(finalized.ref())) {
      abandoned.addFirst(head);
      exposed.addAll(List.of(head.hash(), head.parentHash()));
      head = blocks.parentOf(head);
      isHeadInMemory = false;
    }
    derived.clear();
    start();
    return abandoned;
  }

  private void startJob() {
    var job = attributes();
    var due = derived.isEmpty() ? job.timestamp().minus(SEALING) : clock.now();
    choose(
        Optional.of(job),
        () -> {
          isJobLost = false;
          var left = Duration.between(clock.now(), due).toMillis();
          next(Math.max(left, dice.between(4, 20)), () -> getPayload(job));
        });
  }

  /** Returns the attributes of the job on op-node's head. */
  public BlockAttributes attributes() {
    var timestamp = head.timestamp().plus(blockTime);
    var l1 = AbiWord.of(origin).bytes();
    return new BlockAttributes(
        head.ref(),
        timestamp,
        ExecutionClient.COORDINATOR,
        Hash32.of(Keccak256.hash(l1.toArray())),
        Optional.of(
            new OpAttributes(
                l1, List.of(l1Attributes(timestamp.minus(l1Depth))), !derived.isEmpty())));
  }

  /** Makes a first deposit that ends with the timestamp of the L1 origin. */
  private static Bytes l1Attributes(Instant origin) {
    var none = RlpString.EMPTY;
    var input = RlpString.of(Bytes.fromHex("%056x".formatted(origin.getEpochSecond())));
    var fields = RlpList.of(none, RlpString.of(Address.ZERO), none, none, none, none, none, input);
    return Bytes.of(Deposit.TYPE).concat(fields.encoded());
  }

  private void getPayload(BlockAttributes job) {
    var own = clientsOwn(job);
    var asked = step;
    Runnable retry = () -> next(blockTime.toMillis(), this::startJob);
    Consumer<Optional<ExecutedBlock>> caller =
        payload -> {
          if (asked == step) {
            payload.ifPresentOrElse(block -> take(job, own, block), retry);
          }
        };
    if (isBypassing() || !derived.isEmpty()) {
      exposed.add(head.hash());
    }
    if (isBypassing()) {
      caller.accept(own);
    } else {
      call(port -> port.getPayload(new EngineProxy.Request(job, own, caller)), retry);
    }
  }

  private Optional<ExecutedBlock> clientsOwn(BlockAttributes job) {
    if (isJobLost) {
      return Optional.empty();
    }
    var posted = derived.isEmpty() ? Optional.<ExecutedBlock>empty() : derived.getFirst();
    return posted.or(() -> Optional.of(client.ownBlock(job)));
  }

  private void take(BlockAttributes job, Optional<ExecutedBlock> own, ExecutedBlock block) {
    if (!block.parentHash().equals(job.parent().hash())
        || !block.timestamp().equals(job.timestamp())
        || (!derived.isEmpty() && !block.ref().equals(own.orElseThrow().ref()))) {
      throw new Violation("op-node gets the block that it asked for", block.ref() + " for " + job);
    }
    if (losesLeadWithPayload) {
      losesLeadWithPayload = false;
      moveLead();
    } else {
      insert(block);
    }
  }

  /** op-node has gossiped the block, so it insists on it until the client has it. */
  private void insert(ExecutedBlock block) {
    head = block;
    isHeadInMemory = derived.isEmpty();
    derived.poll();
    var last = block;
    for (var i = 0; i < FINAL_DEPTH && !last.ref().equals(finalized.ref()); i++) {
      last = blocks.parentOf(last);
    }
    finalized = last;
    next(dice.between(2, 8), () -> choose(Optional.empty(), () -> next(1, this::startJob)));
  }

  private void choose(Optional<BlockAttributes> job, Runnable then) {
    if (isBypassing()) {
      spreadHead();
      then.run();
      return;
    }
    var asked = step;
    Runnable retry = () -> next(RETRY_MILLIS, () -> choose(job, then));
    call(
        port -> {
          // A reset closes the connection, so a paused process never reads the old call.
          if (asked != step) {
            return;
          }
          if (leader().connection().isAway()) {
            retry.run();
            return;
          }
          spreadHead();
          port.forkChoice(head, finalized, job);
          then.run();
        },
        retry);
  }

  /** The client adopts the head, and the other members hear of it. */
  private void spreadHead() {
    var chosen = head;
    var safe = finalized;
    isHeadInMemory = false;
    client.choose(chosen);
    for (var member : members) {
      member
          .port()
          .filter(_ -> !member.equals(leader()))
          .ifPresent(
              port -> port.process().run(() -> port.forkChoice(chosen, safe, Optional.empty())));
    }
  }

  /** Calls the leader's port. The call fails if the process ends or takes too long. */
  private void call(Consumer<EngineProxy> call, Runnable failed) {
    var port = leader().port().orElseThrow();
    watch(port, step, clock.millis() + TIMEOUT_MILLIS, failed);
    port.process().run(() -> call.accept(port));
  }

  private void watch(EngineProxy port, long asked, long until, Runnable failed) {
    clock.after(
        RETRY_MILLIS,
        () -> {
          if (asked != step) {
            return;
          }
          if (port.process().hasEnded() || clock.millis() >= until) {
            failed.run();
          } else {
            watch(port, asked, until, failed);
          }
        });
  }

  private boolean isBypassing() {
    return clock.millis() < bypassUntil;
  }

  private void next(long millis, Runnable action) {
    var mine = ++step;
    clock.after(
        millis,
        () -> {
          if (mine == step) {
            action.run();
          }
        });
  }
}
