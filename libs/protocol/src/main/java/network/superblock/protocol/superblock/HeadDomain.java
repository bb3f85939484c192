package network.superblock.protocol.superblock;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.Signature;
import network.superblock.ethereum.signature.Signer;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.HeadSignature;

/**
 * The EIP-712 domain in which sequencers sign their chain heads, matching {@code
 * SuperblockSettlement}. Thread-safe. See docs/spec/settlement.md, "Signed heads".
 */
public final class HeadDomain {

  private static final Hash32 DOMAIN_TYPE =
      hash("EIP712Domain(string name,string version,bytes32 salt)");
  private static final Hash32 HEAD_TYPE =
      hash("Head(uint256 chainId,uint64 number,bytes32 hash,bytes32 mailboxRoots,uint64 rewinds)");

  private final Bytes prefix;

  public HeadDomain(NetworkId network) {
    var separator = hash(DOMAIN_TYPE, hash("Superblock"), hash("1"), hash(network.value()));
    prefix = Bytes.fromHex("1901").concat(separator.bytes());
  }

  /** Returns the EIP-712 digest that a sequencer signs to attest to its chain head. */
  public Hash32 digest(ChainId chain, BlockRef block, HeadSignature head) {
    return Keccak256.hash(preimage(chain, block, head));
  }

  /**
   * Returns the block with the sequencer's EIP-712 signature of it as the chain head. With a remote
   * signer, the call blocks, and throws if the signer does not respond.
   *
   * @param mailboxRoots the hash of all mailbox roots after the block
   */
  public L2Block sign(L2Block block, Hash32 mailboxRoots, Signer signer) {
    return block.withHead(
        sign(block.chain(), block.ref(), mailboxRoots, block.head().rewinds(), signer));
  }

  /** Signs a chain head given only the block's number and hash. */
  public HeadSignature sign(
      ChainId chain, BlockRef block, Hash32 mailboxRoots, long rewinds, Signer signer) {
    var unsigned = new HeadSignature(rewinds, mailboxRoots, Bytes.EMPTY);
    // Pass the EIP-712 preimage, not the digest, because a remote signer hashes its input.
    var signature = signer.signHashOf(preimage(chain, block, unsigned));
    return new HeadSignature(rewinds, mailboxRoots, signature.bytes());
  }

  /** Recovers the address that signed this block as its rollup's chain head. */
  public Optional<Address> signerOf(L2Block block) {
    return signerOf(block.chain(), block.ref(), block.head());
  }

  /**
   * Recovers the signer of a rollup's chain head. Returns empty if there is no signature, or one
   * that the settlement contract would refuse. Almost any 64 bytes yield some address, so the
   * caller must compare it with the sequencer's.
   */
  public Optional<Address> signerOf(ChainId chain, BlockRef block, HeadSignature head) {
    return head.signature().size() == Signature.SIZE
        ? new Signature(head.signature()).signerOf(digest(chain, block, head))
        : Optional.empty();
  }

  private Bytes preimage(ChainId chain, BlockRef block, HeadSignature head) {
    var struct =
        hash(
            HEAD_TYPE,
            AbiWord.of(chain),
            AbiWord.of(block.number().value()),
            block.hash(),
            head.mailboxRoots(),
            AbiWord.of(head.rewinds()));
    return prefix.concat(struct.bytes());
  }

  private static Hash32 hash(String text) {
    return Hash32.of(Keccak256.hash(text.getBytes(UTF_8)));
  }

  private static Hash32 hash(Hash32... words) {
    var hasher = new Keccak256();
    for (var word : words) {
      hasher.update(word.bytes());
    }
    return Hash32.of(hasher.digest());
  }
}
