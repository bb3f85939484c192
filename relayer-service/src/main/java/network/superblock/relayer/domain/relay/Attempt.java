package network.superblock.relayer.domain.relay;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.keys.KeyBalances;
import network.superblock.relayer.domain.relay.RelayInput.Received;

/**
 * One try to give a request an xT.
 *
 * @param relay the request's relay when the attempt began. It is stored only if this is a retry
 * @param user the account whose reputation applies to the xT, if any
 * @param needs the least balance that its key must have on each rollup
 * @param keysTried how many keys have lacked the ether for it
 */
record Attempt(
    Received received,
    Relay relay,
    Authorization authorization,
    Optional<Address> user,
    SortedMap<ChainId, Wei> needs,
    int keysTried) {

  /** Begins an attempt, given the stored requests with the same nonce. */
  static Attempt of(
      Received received, Relay relay, Authorization authorization, List<Relay> history) {
    // Once an xT with an order's nonce has aborted, further xTs no longer affect the user's
    // reputation. Otherwise anyone could ruin it by posting the order with an altered but still
    // valid signature. An order that pays from its proceeds needs no balance, so anybody could
    // invent users for it. The failures of such xTs count against their caller alone.
    var namesUser =
        authorization.fee().filter(fee -> !fee.isFromProceeds()).isPresent()
            && history.stream().allMatch(it -> it.aborts() == 0);
    var needs = new TreeMap<ChainId, Wei>();
    authorization.chains().forEach(chain -> needs.put(chain, KeyBalances.ANY_ETHER));
    var user = Optional.of(relay.request().account()).filter(_ -> namesUser);
    return new Attempt(received, relay, authorization, user, needs, 0);
  }

  Purpose purpose() {
    return received.purpose();
  }

  /** Asks for a key that has more ether on a rollup than the last one. */
  Attempt needingMore(ChainId chain, Wei tooLittle) {
    var more = new TreeMap<>(needs);
    more.put(chain, tooLittle.plus(KeyBalances.ANY_ETHER));
    return new Attempt(received, relay, authorization, user, more, keysTried + 1);
  }
}
