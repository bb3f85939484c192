package network.superblock.simulator.opstack;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.protocol.sequencer.api.OpRules;
import network.superblock.protocol.sequencer.api.SequencerInput;
import network.superblock.protocol.sequencer.client.BlockAttributes;
import network.superblock.protocol.sequencer.client.ClientCommand;
import network.superblock.protocol.sequencer.client.OpAttributes;
import network.superblock.simulator.Dice;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.clock.VirtualClock;
import network.superblock.simulator.ethereum.Blocks;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.ethereum.ExecutionClient;
import network.superblock.simulator.invariant.Violation;

/**
 * An op-node that sequences. It starts a job on each head, asks for the payload shortly before the
 * block is due, and makes that block the head. It skips no height, and catches up when it is late.
 */
public final class OpNode {

  /** The rollup finalizes a block when so many follow it. No rewind goes deeper. */
  public static final int FINAL_DEPTH = 8;

  private static final Duration SEALING = Duration.ofMillis(50);
  private static final int RETRY_MILLIS = 100;

  private final VirtualClock clock;
  private final Dice dice;
  private final ExecutionClient client;
  private final Blocks blocks;
  private final Duration blockTime;

  /** The blocks that op-node derives from L1 next. It builds an empty one for an empty entry. */
  private final Deque<Optional<ExecutedBlock>> derived = new ArrayDeque<>();

  private Optional<EngineProxy> proxy = Optional.empty();
  private ExecutedBlock head;
  private ExecutedBlock finalized;
  private long bypassUntil;
  private Duration l1Depth = OpRules.DEFAULT.minL1Depth();

  /** Counts L1's reorgs. Each gives the later blocks another origin, and so other attributes. */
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

  /** From now on this process answers at the sequencer's port. */
  public EngineProxy connect(RunningProcess process, Consumer<SequencerInput> sequencer) {
    proxy = Optional.of(new EngineProxy(process, client, blocks, sequencer));
    return proxy.get();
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
      head = blocks.parentOf(head);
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
          var left = Duration.between(clock.now(), due).toMillis();
          next(Math.max(left, dice.between(4, 20)), () -> getPayload(job));
        });
  }

  private BlockAttributes attributes() {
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
    Supplier<ExecutedBlock> own = () -> clientsOwn(job);
    if (isBypassing()) {
      insert(own.get());
      return;
    }
    var asked = step;
    Runnable retry = () -> next(blockTime.toMillis(), this::startJob);
    call(
        port ->
            port.getPayload(
                job,
                own,
                payload -> {
                  if (asked == step) {
                    payload.ifPresentOrElse(block -> check(job, own, block), retry);
                  }
                }),
        retry);
  }

  private ExecutedBlock clientsOwn(BlockAttributes job) {
    if (derived.isEmpty()) {
      return client.ownBlock(job, new ClientCommand.Pool.Mempool(new TreeSet<>()));
    }
    return derived.getFirst().orElseGet(() -> client.ownBlock(job, new ClientCommand.Pool.Empty()));
  }

  private void check(BlockAttributes job, Supplier<ExecutedBlock> own, ExecutedBlock block) {
    if (!block.parentHash().equals(job.parent().hash())
        || !block.timestamp().equals(job.timestamp())
        || (!derived.isEmpty() && !block.ref().equals(own.get().ref()))) {
      throw new Violation("op-node gets the block that it asked for", block.ref() + " for " + job);
    }
    insert(block);
  }

  /** op-node has gossiped the block, so it insists on it until the client has it. */
  private void insert(ExecutedBlock block) {
    head = block;
    derived.poll();
    var last = block;
    for (var i = 0; i < FINAL_DEPTH && !last.ref().equals(finalized.ref()); i++) {
      last = blocks.parentOf(last);
    }
    finalized = last;
    next(dice.between(2, 8), () -> choose(Optional.empty(), () -> next(1, this::startJob)));
  }

  private void choose(Optional<BlockAttributes> job, Runnable then) {
    var chosen = head;
    if (isBypassing()) {
      client.choose(chosen);
      then.run();
      return;
    }
    var asked = step;
    var safe = finalized;
    call(
        port -> {
          // A reset closes the connection, so a paused process never reads the old call.
          if (asked == step) {
            client.choose(chosen);
            port.forkChoice(chosen, safe, job);
            then.run();
          }
        },
        () -> next(RETRY_MILLIS, () -> choose(job, then)));
  }

  /** Calls the sequencer's port. The call fails if the process ends before the next step. */
  private void call(Consumer<EngineProxy> call, Runnable failed) {
    if (proxy.isEmpty()) {
      failed.run();
      return;
    }
    var port = proxy.get();
    watch(port, step, failed);
    port.process().run(() -> call.accept(port));
  }

  private void watch(EngineProxy port, long asked, Runnable failed) {
    clock.after(
        RETRY_MILLIS,
        () -> {
          if (asked != step) {
            return;
          }
          if (port.process().hasEnded()) {
            failed.run();
          } else {
            watch(port, asked, failed);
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
