package network.superblock.blockstore.domain.validation;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.trie.AccountState;
import network.superblock.ethereum.trie.ProofResult;
import network.superblock.ethereum.trie.StateProof;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.message.L2Block;

/**
 * Wraps another block check, and also verifies the mailbox contract's code hash in blocks with xTs,
 * because a modified mailbox could forge its events and roots. See docs/spec/block-store.md, "The
 * code of the mailbox".
 *
 * @param first the wrapped check; it must reject a block that has xT messages but no mailbox proofs
 */
public record MailboxCodeCheck(BlockCheck first, Address mailbox, Hash32 codeHash)
    implements BlockCheck {

  @Override
  public BlockValidity check(ExpectedBlock expected, L2Block block) {
    var validity = first.check(expected, block);
    // Check the mailbox's code only in blocks with xTs. In other blocks, the mailbox may not be
    // deployed yet.
    if (!(validity instanceof BlockValidity.Valid)
        || expected.xts().isEmpty()
        || block.evidence().mailboxSlots().isEmpty()) {
      return validity;
    }
    var proof = StateProof.account(stateRootOf(block), mailbox, block.evidence().mailboxAccount());
    var proven =
        proof instanceof ProofResult.Present<AccountState>(var account)
            ? account.codeHash()
            : Hash32.ZERO;
    return proven.equals(codeHash)
        ? validity
        : new BlockValidity.Invalid(
            BlockFault.WRONG_MAILBOX_CODE,
            "the code at %s has the hash %s, not %s".formatted(mailbox, proven, codeHash));
  }

  @Override
  public BlockValidity checkWithoutXts(ExpectedBlock expected, L2Block block) {
    return first.checkWithoutXts(expected, block);
  }

  private static Hash32 stateRootOf(L2Block block) {
    try {
      return EthereumBlock.decode(block.block()).header().stateRoot();
    } catch (MalformedRlpException malformed) {
      throw new IllegalStateException("checked before: " + block.hash(), malformed);
    }
  }
}
