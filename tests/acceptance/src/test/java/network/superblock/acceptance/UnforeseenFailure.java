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

  /** A plan gives no transaction more gas than this, whatever its limit. */
  private static final int GAS_IN_A_PLAN = 4_500_000;

  private UnforeseenFailure() {}

  /** Deploys a contract and returns a call of it, which reverts if it gets all its gas. */
  public static Transaction on(TestDevnet network, Rollup rollup, long nonce) {
    var client = network.demos().rollup(rollup.chain());
    var code = new Bytecode().push(GAS_IN_A_PLAN).op(Bytecode.Op.GAS).op(Bytecode.Op.LT).require();
    var creation = Bytecode.creationOf(code.bytes());
    var receipt = Accounts.owner().transact(client, Optional.empty(), creation, GAS);
    return DevKey.unsigned(nonce, receipt.created(), Bytes.EMPTY, GAS_IN_A_PLAN + GAS);
  }
}
