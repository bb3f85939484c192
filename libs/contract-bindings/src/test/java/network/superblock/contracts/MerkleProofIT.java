package network.superblock.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.superblock.BlocksTree;
import network.superblock.protocol.superblock.SuperblockHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** L1 accepts exactly the proofs that the @openzeppelin/merkle-tree package makes. */
class MerkleProofIT {

  private static final Hash32 GENESIS = AbiWord.of(0x9e);
  private static final SuperblockNumber FIRST = new SuperblockNumber(1);

  private record Leaf(ChainId chain, BlockRef block, List<Hash32> proof) {}

  private record Tree(Hash32 root, List<Leaf> leaves) {}

  private static TestChain l1;
  private static List<Tree> trees;
  private static Address registry;

  private Address owner;
  private Address settlement;

  @BeforeAll
  static void startNode() throws IOException {
    l1 = TestChain.start(1337);
    trees = trees();
    var chains = trees.stream().flatMap(tree -> tree.leaves().stream()).map(Leaf::chain);
    registry = TestSettlement.registry(l1, chains.distinct().toList());
  }

  @AfterAll
  static void stopNode() {
    l1.close();
  }

  @BeforeEach
  void deploy() {
    owner = l1.newAccount();
    settlement =
        l1.deploy(
            owner,
            SettlementContract.creation(owner, owner, GENESIS, registry, TestSettlement.NETWORK));
  }

  @Test
  void verifiesEachBlockOfASuperblock() {
    for (var tree : trees) {
      publish(tree);
      for (var leaf : tree.leaves()) {
        assertThat(verify(FIRST, leaf.chain(), leaf.block(), leaf.proof())).isTrue();
      }
      deploy();
    }
  }

  @Test
  void theProtocolsTreeIsTheOracles() {
    for (var tree : trees) {
      var blocks = new TreeMap<ChainId, BlockRef>();
      tree.leaves().forEach(leaf -> blocks.put(leaf.chain(), leaf.block()));
      var ours = BlocksTree.of(blocks);

      assertThat(ours.root()).isEqualTo(tree.root());
      for (var leaf : tree.leaves()) {
        assertThat(ours.proofOf(leaf.chain())).isEqualTo(leaf.proof());
      }
    }
  }

  @Test
  void refusesABlockThatDiffersInAnything() {
    var tree = trees.getLast();
    publish(tree);
    var leaf = tree.leaves().getFirst();
    var other = tree.leaves().get(1);
    var next = new BlockRef(leaf.block().number().next(), leaf.block().hash());
    var otherHash = new BlockRef(leaf.block().number(), other.block().hash());
    var shortened = leaf.proof().subList(0, leaf.proof().size() - 1);

    assertThat(verify(FIRST, other.chain(), leaf.block(), leaf.proof())).isFalse();
    assertThat(verify(FIRST, leaf.chain(), next, leaf.proof())).isFalse();
    assertThat(verify(FIRST, leaf.chain(), otherHash, leaf.proof())).isFalse();
    assertThat(verify(FIRST, leaf.chain(), leaf.block(), other.proof())).isFalse();
    assertThat(verify(FIRST, leaf.chain(), leaf.block(), shortened)).isFalse();
    assertThat(verify(FIRST, leaf.chain(), leaf.block(), List.of())).isFalse();
  }

  @Test
  void verifiesNothingInASuperblockThatIsNotThere() {
    var tree = trees.getFirst();
    publish(tree);
    var leaf = tree.leaves().getFirst();

    assertThat(verify(FIRST.next(), leaf.chain(), leaf.block(), leaf.proof())).isFalse();
    assertThat(verify(new SuperblockNumber(0), leaf.chain(), leaf.block(), leaf.proof())).isFalse();
    l1.send(owner, settlement, SettlementContract.rollBack(new SuperblockNumber(0)));
    assertThat(verify(FIRST, leaf.chain(), leaf.block(), leaf.proof())).isFalse();
  }

  private void publish(Tree tree) {
    var header = new SuperblockHeader(FIRST, new Slot(1), GENESIS, tree.root(), AbiWord.of(0));
    var blocks = new TreeMap<ChainId, BlockRef>();
    tree.leaves().forEach(leaf -> blocks.put(leaf.chain(), leaf.block()));
    l1.send(owner, settlement, SettlementContract.publish(TestSettlement.signed(header, blocks)));
  }

  private boolean verify(
      SuperblockNumber number, ChainId chain, BlockRef block, List<Hash32> proof) {
    return l1.read(settlement, SettlementContract.verifyL2Block(number, chain, block, proof));
  }

  private static List<Tree> trees() throws IOException {
    var trees = new ArrayList<Tree>();
    try (var in = MerkleProofIT.class.getResourceAsStream("/merkle-vectors.json")) {
      for (var tree : JsonMapper.shared().readTree(Objects.requireNonNull(in))) {
        var leaves = new ArrayList<Leaf>();
        for (var leaf : tree.required("leaves")) {
          leaves.add(leaf(leaf));
        }
        trees.add(new Tree(hash(tree.required("root")), leaves));
      }
    }
    return trees;
  }

  private static Leaf leaf(JsonNode leaf) {
    var proof = new ArrayList<Hash32>();
    for (var sibling : leaf.required("proof")) {
      proof.add(hash(sibling));
    }
    var number = Long.parseLong(leaf.required("blockNumber").stringValue());
    return new Leaf(
        new ChainId(Long.parseLong(leaf.required("chainId").stringValue())),
        new BlockRef(new BlockNumber(number), hash(leaf.required("blockHash"))),
        proof);
  }

  private static Hash32 hash(JsonNode hex) {
    return Hash32.fromHex(hex.stringValue());
  }
}
