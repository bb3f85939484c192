package network.superblock.ethereum.rlp;

/**
 * The limits above which the RLP decoder rejects its input.
 *
 * @param maxBytes of the whole input
 * @param maxDepth of nested lists; a list of strings has depth 1
 * @param maxItems counts strings and lists, because each input byte can allocate an object
 */
public record RlpLimits(int maxBytes, int maxDepth, int maxItems) {

  /**
   * RLP decoding limits that fit any block or receipt of up to 160 million gas. The worst cases are
   * large logs (8 gas per byte), and many empty logs (375 gas for four RLP items).
   */
  public static final RlpLimits BLOCK =
      new RlpLimits(/* maxBytes= */ 20 << 20, /* maxDepth= */ 8, /* maxItems= */ 1 << 21);

  /** RLP decoding limits that fit any transaction that a node would relay. */
  public static final RlpLimits TRANSACTION =
      new RlpLimits(/* maxBytes= */ 1 << 20, /* maxDepth= */ 6, /* maxItems= */ 1 << 16);

  /** RLP decoding limits that fit any trie node of an account or storage proof. */
  public static final RlpLimits TRIE_NODE =
      new RlpLimits(/* maxBytes= */ 1 << 10, /* maxDepth= */ 4, /* maxItems= */ 64);

  public RlpLimits {
    if (maxBytes <= 0 || maxDepth < 0 || maxItems <= 0) {
      throw new IllegalArgumentException("limits must be positive");
    }
  }
}
