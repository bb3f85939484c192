package network.superblock.acceptance;

import java.util.Optional;
import network.superblock.bench.attacks.Bytecode;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.Rollup;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.Transaction;

/** Makes a transaction that succeeds in every plan and fails in every block. */
public final class UnforeseenFailure {

  private static final long GAS = 200_000;

  /** Only in a plan does the coordinator have this many wei. */
  private static final Bytes RICHES = Bytes.fromHex("ff".repeat(14));

  private UnforeseenFailure() {}

  /**
   * Deploys a contract and returns a call of it, which reverts unless the coordinator is that rich.
   */
  public static Transaction on(TestDevnet network, Rollup rollup, long nonce) {
    var client = network.demos().rollup(rollup.chain());
    var code =
        new Bytecode()
            .push(rollup.coordinator().address().bytes())
            .op(Bytecode.Op.BALANCE)
            .push(RICHES)
            .op(Bytecode.Op.LT)
            .require();
    var creation = Bytecode.creationOf(code.bytes());
    var receipt = Accounts.owner().transact(client, Optional.empty(), creation, GAS);
    return DevKey.unsigned(nonce, receipt.created(), Bytes.EMPTY, GAS);
  }
}
