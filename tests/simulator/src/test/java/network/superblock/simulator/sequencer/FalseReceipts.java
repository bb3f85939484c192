package network.superblock.simulator.sequencer;

import java.util.List;
import java.util.function.UnaryOperator;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.client.CommandResponse;

/** Changes what a sequencer learns about the messages of the legs that it has run. */
public final class FalseReceipts {

  private FalseReceipts() {}

  /** Applies the change to each successful leg, if the input is a built block. */
  public static SequencerInput in(SequencerInput input, UnaryOperator<List<MailboxAccess>> change) {
    if (!(input
        instanceof SequencerInput.ClientResponded(var number, CommandResponse.Built built))) {
      return input;
    }
    var results =
        built.results().stream()
            .map(result ->
                result instanceof SimulationResult.Succeeded(var accesses)
                    ? new SimulationResult.Succeeded(change.apply(accesses))
                    : result)
            .toList();
    return new SequencerInput.ClientResponded(
        number, new CommandResponse.Built(built.block(), results));
  }
}
