package network.superblock.xtqueue.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.api.xt.TransactionPosition;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.contracts.AppContracts;
import network.superblock.contracts.Permit2;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulateLegRequest.Call;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;

/**
 * Finds the transactions of a simulated xT that could do harm outside it. Only the mailbox enforces
 * the binding, so a transaction that never calls it could be executed on its own. See
 * docs/apps/submit.md, "Check before you sign".
 */
record UnsafeAlone(RollupMailboxes mailboxes) {

  private static final Bytes APPROVE = Bytes.fromHex("095ea7b3");

  /** Lists the unsafe transactions, in the order of {@code chains}. */
  List<TransactionPosition> in(Simulation simulation, Planner planner, List<ChainId> chains) {
    var positions = new ArrayList<TransactionPosition>();
    for (var chain : chains) {
      var results = planner.lastResultOf(chain).transactions();
      var leg =
          simulation.lastRequests().stream()
              .filter(request -> request.round().chain().equals(chain))
              .findFirst()
              .orElseThrow();
      for (var index = 0; index < results.size(); index++) {
        if (!results.get(index).usedMailbox() && !isHarmless(callOf(leg, index), chain)) {
          positions.add(new TransactionPosition(chain, index));
        }
      }
    }
    return positions;
  }

  /**
   * Lists the unsafe transactions of a leg that is prepared from a quote. Only its last call uses
   * the mailbox.
   */
  List<TransactionPosition> inQuoted(UnsignedLeg leg) {
    return IntStream.range(0, leg.calls().size() - 1)
        .filter(i -> !isHarmless(LegPreparation.toSimulate(leg.calls().get(i), 0), leg.chainId()))
        .mapToObj(i -> new TransactionPosition(leg.chainId(), i))
        .toList();
  }

  /**
   * Returns whether a call only approves a version of the bridge, or Permit2. A bridge takes tokens
   * only from its caller, and Permit2 only with their owner's consent. A token ignores calldata
   * after the arguments, such as the attribution tag of ERC-8021.
   */
  private boolean isHarmless(Call call, ChainId chain) {
    var data = call.data();
    if (call.to().isEmpty()
        || !call.authorizations().isEmpty()
        || !call.value().equals(Wei.ZERO)
        || data.size() < APPROVE.size() + 2 * AbiWord.SIZE
        || !data.slice(0, APPROVE.size()).equals(APPROVE)) {
      return false;
    }
    var spender = data.slice(APPROVE.size(), APPROVE.size() + AbiWord.SIZE);
    Stream<Address> bridges =
        mailboxes.mailboxOf(chain).stream()
            .flatMap(mailbox -> AppContracts.all(mailbox).stream())
            .map(AppContracts::bridge);
    return Stream.concat(bridges, Stream.of(Permit2.ADDRESS))
        .anyMatch(own -> AbiWord.of(own).bytes().equals(spender));
  }

  private static Call callOf(SimulateLegRequest leg, int index) {
    if (leg.transactions().isEmpty()) {
      return leg.calls().get(index);
    }
    return switch (new TransactionDecoder(leg.round().chain())
        .decode(leg.transactions().get(index))) {
      case TransactionDecoding.Decoded(var signed) -> Call.of(signed, 0);
      case TransactionDecoding.Refused refused ->
          throw new IllegalStateException("a validated xT is malformed: " + refused.message());
    };
  }
}
