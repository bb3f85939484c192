package network.superblock.client;

import java.math.BigInteger;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import org.web3j.protocol.core.DefaultBlockParameterName;

/** Refuses to send a wrapper home while its bridge would pay only a share of the amount. */
final class WayHome {

  /** A call of the bridge's {@code send}, whose second argument is the token. */
  private static final Bytes SEND =
      BridgeContract.send(new ChainId(1), Address.ZERO, BigInteger.ZERO, Address.ZERO);

  private WayHome() {}

  /** Checks each of an xT's calls. */
  static void requireFullPayout(SuperblockClient client, UnsignedXt calls) {
    for (var leg : calls.legs()) {
      for (var call : leg.calls()) {
        if (call.to() != null) {
          requireFullPayout(client, leg.chainId(), call.to(), call.input());
        }
      }
    }
  }

  /**
   * Throws {@link XtException.Shortfall} if a call is a bridge's {@code send} that would be cut.
   */
  static void requireFullPayout(
      SuperblockClient client, ChainId chain, Address bridge, Bytes data) {
    if (data.size() < SEND.size() || !data.slice(0, 4).equals(SEND.slice(0, 4))) {
      return;
    }
    var token = new Address(data.slice(48, 68));
    if (token.equals(Address.ZERO)) {
      return;
    }
    try {
      var origin = client.rollup(chain).read(bridge, BridgeContract.originOf(token)).orElse(null);
      if (origin != null && !origin.token().equals(Address.ZERO)) {
        // No view has what is locked for all peers, but a deposit reverts with it first.
        var deposit = BridgeContract.send(chain, origin.token(), BigInteger.ONE, origin.token());
        var _ =
            client
                .rollup(origin.home())
                .simulate(Address.ZERO, bridge, deposit, DefaultBlockParameterName.LATEST);
      }
    } catch (NodeException.Refused refusal) {
      var revert = refusal.revert().map(it -> it.text()).orElse("");
      if (revert.startsWith("TokenShortfall")) {
        throw new XtException.Shortfall(revert);
      }
    }
  }
}
