package network.superblock.acceptance.crash;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;

import java.math.BigInteger;
import java.util.Optional;
import network.superblock.contracts.RollupDeployment;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Hash32;

/** A local transaction that A's sequencer has taken: no crash may lose it. */
record Payment(ProcessDevnet network, Hash32 transaction) {

  /** Signs no xT: a payment would use up its nonce. */
  static final DevKey PAYER = Accounts.user(Accounts.USERS - 1);

  private static final long GAS = 120_000;

  /** Sends one; the sequencer must be up and has responded when this returns. */
  static Payment send(ProcessDevnet network) {
    var sequencer = network.demos().rollup(A);
    var token = RollupDeployment.by(Accounts.owner().address()).token();
    var transfer = TokenContract.transfer(Accounts.owner().address(), BigInteger.ONE);
    var nonce = sequencer.nextNonce(PAYER.address());
    var signed = PAYER.sign(sequencer.chain(), nonce, Optional.of(token), transfer, GAS);
    return new Payment(network, sequencer.send(signed));
  }

  /** It is in a block of the chain, where it succeeded, or gets there. */
  void arrives() {
    var node = requireNonNull(network.devnet().endpoints().nodes().get(A));
    var chain = new NodeClient(node);
    chain.awaitSuccess(transaction);
  }
}
