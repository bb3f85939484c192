package network.superblock.cli.network;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.L1Option;
import network.superblock.cli.command.LimitOption;
import network.superblock.cli.command.NamedService;
import network.superblock.cli.command.NetworkOption;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.contracts.RegistryContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.queue.StatusName;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/** Small CLI commands, such as 'slots', that need no class of their own. */
public final class NetworkCommand {

  private static final String NUMBER_OR_HASH =
      "a number, a hash, or 'latest'; omit it to list the latest";

  private NetworkCommand() {}

  @Command(name = "slots", description = "Shows one slot, or the latest ones.")
  static void slots(
      @Parameters(
              arity = "0..1",
              paramLabel = "<slot>",
              description = "a slot's number, or 'current'; omit it to list the latest")
          @Nullable String slot,
      @Mixin LimitOption limit,
      @Mixin NetworkOption network,
      @Mixin Output output) {
    var service = network.service("slot-service");
    if (slot == null) {
      output.print(service.call(client -> client.slots().list(limit.value(), null)));
    } else if (slot.equals("current")) {
      output.print(service.call(client -> client.slots().current()));
    } else if (slot.matches("\\d{1,18}")) {
      output.print(service.call(client -> client.slots().get(new Slot(Long.parseLong(slot)))));
    } else {
      throw new RefusedException("name a slot by its number, or as 'current'");
    }
  }

  @Command(name = "superblocks", description = "Shows one superblock, or the latest ones.")
  static void superblocks(
      @Parameters(arity = "0..1", paramLabel = "<superblock>", description = NUMBER_OR_HASH)
          @Nullable String superblock,
      @Mixin LimitOption limit,
      @Mixin NetworkOption network,
      @Mixin Output output) {
    var service = network.service("superblock-service");
    output.print(
        superblock == null
            ? service.call(client -> client.superblocks().list(limit.value(), null))
            : service.call(client -> client.superblocks().get(superblock)));
  }

  @Command(name = "blocks", description = "Shows one stored block of a chain, or its latest ones.")
  static void blocks(
      @Parameters(paramLabel = "<chain id>", description = "the rollup") ChainId chain,
      @Parameters(arity = "0..1", paramLabel = "<block>", description = NUMBER_OR_HASH)
          @Nullable String block,
      @Mixin LimitOption limit,
      @Mixin NetworkOption network,
      @Mixin Output output) {
    var store = network.service("block-store-service");
    if (block != null) {
      output.print(store.call(client -> client.blocks().get(chain, block)));
      return;
    }
    var found = store.call(client -> client.blocks().list(chain, limit.value(), null));
    if (found.items().isEmpty()) {
      var registry = network.service("slot-service").call(client -> client.slots().registry());
      var known =
          registry.rollups().stream().map(it -> it.chainId().toString()).collect(joining(", "));
      throw new RefusedException(
          "there are no blocks of chain %s; the network's rollups are %s".formatted(chain, known));
    }
    output.print(found);
  }

  @Command(name = "peers", description = "Shows the p2p-gateway's peers and their scores.")
  static void peers(@Mixin NetworkOption network, @Mixin Output output) {
    output.print(network.service("p2p-gateway").call(client -> client.gateway().peers()));
  }

  @Command(name = "pause", description = "Refuses new xTs. The accepted ones continue.")
  static void pause(@Mixin NetworkOption network, @Mixin Output output) {
    output.print(network.queue().callWithLongTimeout(client -> client.xts().pause()));
  }

  @Command(name = "resume", description = "Accepts new xTs again.")
  static void resume(@Mixin NetworkOption network, @Mixin Output output) {
    output.print(network.queue().callWithLongTimeout(client -> client.xts().resume()));
  }

  @Command(
      name = "drain",
      description = {
        "Refuses new xTs and waits until the accepted ones have ended.",
        "The network refuses new xTs until you run 'superblock resume', even after Ctrl-C."
      })
  static void drain(@Mixin NetworkOption network, @Mixin Output output)
      throws InterruptedException {
    var queue = network.queue();
    queue.callWithLongTimeout(client -> client.xts().pause());
    var printed = "";
    while (true) {
      var inside = pendingStatuses(queue);
      // Confirm that the queue is empty with a second pass. Each status is queried separately, so
      // one pass can overlook an xT that changes status in between.
      if (inside.isEmpty()) {
        inside = pendingStatuses(queue);
      }
      var progress = JsonMapper.shared().createObjectNode().put("drained", inside.isEmpty());
      if (inside.isEmpty() || !inside.equals(printed)) {
        output.item(progress.put("inside", inside));
      }
      if (inside.isEmpty()) {
        return;
      }
      printed = inside;
      TimeUnit.SECONDS.sleep(1);
    }
  }

  private static String pendingStatuses(NamedService queue) {
    return Stream.of(StatusName.values())
        .filter(status -> !status.hasEnded())
        .filter(status ->
            !queue.call(client -> client.xts().withStatus(status, 1, null)).items().isEmpty())
        .map(StatusName::name)
        .collect(joining(" "));
  }

  /**
   * Halts all xTs, or lets them run again. This needs only L1, so it works while the publisher is
   * down.
   */
  @Command(
      name = "halt",
      description = "Halts all xTs by a switch on L1. Rollups and settlement continue.")
  static void halt(
      @Option(names = "--lift", description = "let xTs run again") boolean lift,
      @Option(names = "--registry", required = true, description = "the registry's address on L1")
          Address registry,
      @Option(
              names = "--key-file",
              required = true,
              description = "the key of the registry's owner")
          Path keyFile,
      @Mixin L1Option l1,
      @Mixin Output output)
      throws IOException {
    var key = KeyFiles.read(keyFile);
    if (l1.node().read(registry, RegistryContract.xtsHalted()) == lift) {
      l1.node().transact(key, registry, RegistryContract.haltXts(!lift));
    }
    if (output.isJson()) {
      output.print(JsonMapper.shared().createObjectNode().put("halted", !lift));
    } else {
      output.println("Cross-rollup transactions " + (lift ? "may run" : "are halted"));
    }
  }
}
