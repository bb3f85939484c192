package network.superblock.sequencer.building;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.MempoolSection;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.opstack.OpClient;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.ethereum.transaction.TransactionSender;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.sequencer.domain.client.ClientCommand.Repeat;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.CommandResponse.Built;
import network.superblock.sequencer.domain.client.CommandResponse.Failed;
import network.superblock.sequencer.domain.client.CommandResponse.Unrepeatable;
import network.superblock.sequencer.domain.opstack.ExecutedTop;

/** Executes the commands that are specific to OP rollups. All calls block on the client. */
final class OpCommands {

  /** A block that restores xTs leaves half of its time for a second build with less gas. */
  private static final Duration FIRST_TIMEOUT = Pool.LONG_TIMEOUT.dividedBy(2);

  private final OpClient client;
  private final BlockBuilder builder;
  private final CoordinatorAccount coordinator;
  private final EvidenceReader evidence;
  private final BlockReader blocks;

  OpCommands(OpClient client, BlockBuilder builder, CoordinatorAccount coordinator) {
    this.client = client;
    this.builder = builder;
    this.coordinator = coordinator;
    this.evidence = new EvidenceReader(client, coordinator.mailbox());
    this.blocks = new BlockReader(client, coordinator);
  }

  CommandResponse repeat(Repeat command) {
    var first =
        blocks.topOf(command.first()).stream()
            .flatMap(top -> top.runs().stream())
            .filter(run -> command.xts().contains(run.xt()))
            .toList();
    for (var xt : command.xts()) {
      if (first.stream().noneMatch(run -> run.xt().equals(xt))) {
        return new Unrepeatable(
            xt,
            "block %s does not contain its original execution".formatted(command.first().ref()));
      }
    }
    return restore(command, first, oldPools(command.first(), command.later()), FIRST_TIMEOUT);
  }

  private CommandResponse restore(
      Repeat command, List<ExecutedTop.Run> first, List<Bytes> pool, Duration timeout) {
    var top = signedAgain(command, first);
    // Use no build timeout when rebuilding a reorged block at its original height. A timeout could
    // drop some of the block's mempool transactions, and later xTs may depend on them.
    var built =
        command.attributes().number().equals(command.first().number())
            ? client.build(command.attributes(), top, pool)
            : client.buildInTime(command.attributes(), top, pool, timeout);
    if (built instanceof BuildResult.TooSlow) {
      var lowGas = MempoolSection.of(pool, top, OpClient.lowGasOnly(_ -> true, Pool.LONG_TIMEOUT));
      return restore(command, first, lowGas.raw(), Pool.LONG_TIMEOUT);
    }
    // L1 deposits have filled this block, so retry the reorged xTs in a later one.
    if (isFull(built) && command.attributes().depositCount() > 1) {
      return new Failed("the block's deposits leave no capacity for the lost xTs");
    }
    return compared(
        command,
        first,
        built,
        (payload, receipts) -> {
          var shown =
              first.isEmpty() ? evidence.withoutTop(payload) : blocks.evidenceOf(payload, receipts);
          if (!BlockReader.isTooLarge(payload, shown)) {
            return new Built(BlockBuilder.block(payload, shown), List.of());
          }
          return pool.isEmpty()
              ? new Unrepeatable(command.xts().getLast(), "its block is too large now")
              : restore(command, first, List.of(), timeout);
        });
  }

  private static boolean isFull(BuildResult built) {
    return built instanceof BuildResult.Refused refused
        && refused.cause() == BuildResult.Cause.BLOCK_FULL;
  }

  /**
   * Executes a block that re-executes xTs, and calls {@code next} only if their results match those
   * in their original block.
   */
  private CommandResponse compared(
      Repeat command,
      List<ExecutedTop.Run> first,
      BuildResult built,
      BiFunction<Payload, List<Bytes>, CommandResponse> next) {
    if (built instanceof BuildResult.Refused refused) {
      return blame(first, refused);
    }
    if (!(built instanceof BuildResult.Built(var payload))) {
      return new Failed("the client's head is not " + command.attributes().parent());
    }
    BlockBuilder.requireValid(client.execute(payload));
    if (first.isEmpty()) {
      return next.apply(payload, List.of());
    }
    var receipts = client.receipts(payload);
    var start = command.attributes().depositCount();
    var runs = blocks.topOf(payload, receipts, start).map(ExecutedTop::runs).orElse(List.of());
    if (runs.size() != first.size()) {
      return new Failed(
          "the coordinator cannot open the mailbox in block " + payload.header().ref());
    }
    for (var i = 0; i < runs.size(); i++) {
      var difference = runs.get(i).differenceFrom(first.get(i));
      if (difference.isPresent()) {
        return new Unrepeatable(
            runs.get(i).xt(),
            "in block %s, %s".formatted(command.attributes().number(), difference.get()));
      }
    }
    return next.apply(payload, receipts);
  }

  /**
   * Finds the xT that made the execution client reject a block. If no xT is at fault, e.g. because
   * the coordinator cannot pay for gas, reports a general failure instead.
   */
  private CommandResponse blame(List<ExecutedTop.Run> first, BuildResult.Refused refused) {
    return first.stream()
        .filter(run -> run.leg().stream().anyMatch(raw -> isNamed(raw, refused)))
        .findFirst()
        .or(() ->
            isFull(refused) && !first.isEmpty() ? Optional.of(first.getLast()) : Optional.empty())
        .<CommandResponse>map(run -> new Unrepeatable(run.xt(), refused.reason()))
        .orElseGet(() -> new Failed(refused.reason()));
  }

  private static boolean isNamed(Bytes transaction, BuildResult.Refused refused) {
    return refused.transaction().isPresent()
        ? refused.transaction().get().equals(Keccak256.hash(transaction))
        : refused.sender().isPresent()
            && refused.sender().equals(TransactionSender.of(transaction));
  }

  /**
   * Returns the transactions that re-execute xTs in a new block, with the coordinator's mailbox
   * calls re-signed.
   */
  private List<Bytes> signedAgain(Repeat command, List<ExecutedTop.Run> runs) {
    if (runs.isEmpty()) {
      return List.of();
    }
    var attributes = command.attributes();
    return coordinator.repeatedTop(
        attributes,
        BlockBuilder.payload(command.first()).block().transactions(),
        runs,
        builder.nonceAfter(attributes.parent()),
        builder.start(attributes).baseFee());
  }

  /**
   * Returns the mempool transactions of reorged blocks, to include them again. Omits those signed
   * with the coordinator's key, bound ones, and OP interop ones, which may have caused the reorg.
   */
  private List<Bytes> oldPools(L2Block first, List<L2Block> later) {
    var all =
        Stream.concat(Stream.of(first), later.stream())
            .flatMap(block -> poolOf(block).stream())
            .toList();
    return MempoolSection.of(
            all,
            List.of(),
            it ->
                !coordinator.hasSigned(it.raw())
                    && !XtBinding.isIn(it.raw(), coordinator.mailbox())
                    && !LegPolicy.namesInteropInbox(it.raw()))
        .raw();
  }

  private List<Bytes> poolOf(L2Block block) {
    var all = BlockBuilder.payload(block).block().transactions();
    return all.subList(
        blocks.topOf(block).map(ExecutedTop::end).orElseGet(() -> Deposit.countIn(all)),
        all.size());
  }
}
