package network.superblock.acceptance;

import static network.superblock.acceptance.RollupView.CONTRACTS;
import static network.superblock.acceptance.TestDevnet.LIMIT;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import network.superblock.contracts.TokenContract;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Bytes;

/** Local transactions of one rollup, in the order in which they are sent. */
record Payments(RollupView rollup, List<Bytes> signed) {

  /** One of each payer in turn, as it comes from different people. */
  static Payments sign(RollupView rollup, List<DevKey> payers, int each) {
    var transfer = TokenContract.transfer(Accounts.owner().address(), BigInteger.ONE);
    var first = payers.stream().map(rollup::minedNonce).toList();
    var signed = new ArrayList<Bytes>();
    for (var n = 0; n < each; n++) {
      for (var i = 0; i < payers.size(); i++) {
        var nonce = first.get(i) + n;
        signed.add(rollup.sign(payers.get(i), nonce, CONTRACTS.token(), transfer));
      }
    }
    return new Payments(rollup, List.copyOf(signed));
  }

  void send(int from, int to) {
    for (var payment : signed.subList(from, to)) {
      rollup.sequencer().send(payment);
    }
  }

  void awaitBlocks() {
    for (var payment : signed) {
      Await.within(LIMIT).until(() -> rollup.receipt(payment).isPresent());
    }
  }
}
