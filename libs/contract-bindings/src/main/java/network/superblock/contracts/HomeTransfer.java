package network.superblock.contracts;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;

/**
 * A bridge's message that takes a wrapped ERC-20 token to its home rollup.
 *
 * @param peer the rollup that has burned the wrapper
 * @param token its address on its home rollup
 */
public record HomeTransfer(ChainId peer, ChainId home, Address bridge, Address token) {

  private static final Bytes SHORTFALL =
      Keccak256.hash(Bytes.of("TokenShortfall(address,uint256,uint256)".getBytes(US_ASCII)))
          .bytes()
          .slice(0, Abi.SELECTOR_SIZE);

  /**
   * The state of a bridge that holds less of a token than it has locked for all peers.
   *
   * @param revertData the bridge's error {@code TokenShortfall}
   */
  public record Shortfall(BigInteger held, BigInteger locked, Bytes revertData) {

    /** Decodes the revert data of a {@link #probe}. Returns empty for any other error. */
    public static Optional<Shortfall> of(Bytes revertData) {
      if (revertData.size() != Abi.SELECTOR_SIZE + 3 * AbiWord.SIZE
          || !revertData.slice(0, Abi.SELECTOR_SIZE).equals(SHORTFALL)) {
        return Optional.empty();
      }
      return Optional.of(new Shortfall(word(revertData, 1), word(revertData, 2), revertData));
    }

    private static BigInteger word(Bytes error, int index) {
      var start = Abi.SELECTOR_SIZE + index * AbiWord.SIZE;
      return new BigInteger(1, error.slice(start, start + AbiWord.SIZE).toArray());
    }
  }

  /**
   * Lists the transfers in an xT's messages that a shortfall would cut without the xT checking what
   * its user gets. An order's minimum on the home rollup is such a check, and so are the proceeds
   * of a route, which the bridge compares with the route's minimum. Version 1 pays all or reverts.
   */
  public static List<HomeTransfer> withoutMinimum(
      List<MailboxMessage> messages, Address router, List<AppContracts> versions) {
    var bridges =
        versions.stream().filter(it -> it.version() > 1).map(AppContracts::bridge).toList();
    var orders = versions.stream().map(AppContracts::orders).toList();
    var checked =
        messages.stream()
            .map(MailboxMessage::header)
            .filter(it -> orders.contains(it.sender()))
            .map(MailboxHeader::destination)
            .toList();
    return messages.stream()
        .filter(it -> !checked.contains(it.header().destination()))
        .flatMap(message ->
            RoutedCall.homeTransferIn(message, router, bridges)
                .filter(_ -> !RoutedCall.hasProceeds(message, messages))
                .stream())
        .distinct()
        .toList();
  }

  /**
   * Returns the input of a call to the bridge on the home rollup that reverts with a {@link
   * Shortfall}, if there is one. No view has what is locked for all peers, but a deposit checks it
   * before it takes anything.
   */
  public Bytes probe() {
    return BridgeContract.send(peer, token, BigInteger.ONE, token);
  }
}
