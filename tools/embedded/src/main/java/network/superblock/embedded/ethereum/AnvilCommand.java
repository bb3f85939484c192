package network.superblock.embedded.ethereum;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import network.superblock.embedded.Port;
import network.superblock.embedded.ServerCommand;

/** Builds anvil's command line, and backs up and repairs its state file. */
record AnvilCommand(Path program, NodeOptions options, StateFile state, Port port)
    implements ServerCommand {
  @Override
  public List<String> prepare() {
    state.repair();
    var line = new ArrayList<String>();
    Collections.addAll(
        line,
        program.toString(),
        "--host=127.0.0.1",
        "--port=" + port.number(),
        "--quiet",
        "--no-request-size-limit",
        // Pin anvil to the hard fork whose header fields and rules Superblock supports.
        "--hardfork=osaka",
        "--slots-in-an-epoch=" + options.epoch(),
        "--chain-id=" + options.genesis().chainId(),
        "--gas-limit=" + Genesis.GAS_LIMIT,
        "--block-base-fee-per-gas=" + Genesis.BASE_FEE,
        "--mnemonic=" + Genesis.MNEMONIC,
        "--accounts=" + Genesis.ACCOUNTS,
        "--balance=" + Genesis.ETHER_EACH,
        "--state=" + state.path(),
        "--prune-history=128",
        "--cache-path=" + state.path().resolveSibling("cache"));
    line.addAll(mining());
    // Make anvil mine transactions in arrival order, because the sequencer orders them.
    if (options.sequenced()) {
      Collections.addAll(line, "--order=fifo", "--disable-pool-balance-checks");
    }
    // When anvil mines at intervals, do not persist historical states: it would write 1,500 of them
    // each time it saves its state file.
    if (!(options.mining() instanceof Mining.Every)) {
      line.add("--preserve-historical-states");
    }
    // Pass the genesis timestamp only on anvil's first start; later it would set its clock back.
    if (state.isEmpty()) {
      options.genesis().timestamp().ifPresent(at -> line.add("--timestamp=" + at.getEpochSecond()));
    }
    return line;
  }

  private List<String> mining() {
    return switch (options.mining()) {
      // Save anvil's state rarely, to limit disk writes. After a crash, the sequencer recovers the
      // lost blocks from Kafka.
      case Mining.OnDemand _ -> List.of("--no-mining", "--state-interval=60");
      case Mining.EveryTransaction _ -> List.of("--state-interval=1");
      case Mining.Every(var interval) ->
          List.of("--block-time=" + interval.toMillis() / 1000.0, "--state-interval=1");
    };
  }

  @Override
  public void backUp() {
    state.backUp();
  }
}
