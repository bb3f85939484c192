package network.superblock.ethereum.trie;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.rlp.RlpDecoder;
import network.superblock.ethereum.rlp.RlpLimits;
import network.superblock.ethereum.trie.ProofResult.Absent;
import network.superblock.ethereum.trie.ProofResult.Invalid;
import network.superblock.ethereum.trie.ProofResult.Present;
import org.junit.jupiter.api.Test;

/** No proof, however broken, proves anything but the truth or throws. */
class ProofFuzzTest {

  private final Random random = new Random(5);
  private final StorageTrie storage = StorageTrie.random(6, 40);
  private final List<Hash32> slots = List.copyOf(storage.words().keySet());
  private final Hash32 storageRoot = storage.root();
  private final Map<Hash32, List<Bytes>> proofs = new HashMap<>();

  @Test
  void aMutatedProofNeverProvesAnotherValue() {
    var invalid = 0;
    for (var round = 0; round < 100_000; round++) {
      var slot = slots.get(random.nextInt(slots.size()));
      List<Bytes> nodes = new ArrayList<>(proof(slot));
      for (var i = 1 + random.nextInt(2); i > 0 && !nodes.isEmpty(); i--) {
        mutate(nodes);
      }
      switch (StateProof.storage(storageRoot, slot, nodes)) {
        case Present<Hash32>(var word) -> assertThat(word).isEqualTo(storage.words().get(slot));
        case Absent<Hash32> _ -> throw new AssertionError("a stored slot was proven absent");
        case Invalid<Hash32> _ -> invalid++;
      }
    }
    assertThat(invalid).isGreaterThan(90_000);
  }

  /** Roots of the attacker's own making: the nodes are reached, so their content is the danger. */
  @Test
  void aNodeOfAnyContentIsReadOrRefused() {
    var read = 0;
    for (var round = 0; round < 100_000; round++) {
      List<Bytes> nodes = new ArrayList<>(proof(slots.get(random.nextInt(slots.size()))));
      var node = mutated(nodes.get(random.nextInt(nodes.size())));
      try {
        var root = RlpDecoder.decode(node, RlpLimits.TRIE_NODE).hash();
        var proven =
            StateProof.storage(root, slots.get(random.nextInt(slots.size())), List.of(node));
        if (!(proven instanceof Invalid<Hash32>)) {
          read++;
        }
      } catch (MalformedRlpException notANode) {
        // Most mutations leave no RLP at all.
      }
    }
    assertThat(read).isPositive();
  }

  /** Making a proof costs more than checking it, so each is made once. */
  private List<Bytes> proof(Hash32 slot) {
    return proofs.computeIfAbsent(slot, storage::proof);
  }

  private void mutate(List<Bytes> nodes) {
    var at = random.nextInt(nodes.size());
    switch (random.nextInt(5)) {
      case 0 -> nodes.remove(at);
      case 1 -> nodes.add(at, nodes.get(random.nextInt(nodes.size())));
      case 2 -> nodes.addAll(proof(slots.get(random.nextInt(slots.size()))));
      default -> nodes.set(at, mutated(nodes.get(at)));
    }
  }

  private Bytes mutated(Bytes node) {
    var bytes = node.toArray();
    if (bytes.length == 0) {
      return node;
    }
    var at = random.nextInt(bytes.length);
    if (random.nextInt(4) == 0) {
      return Bytes.of(Arrays.copyOf(bytes, at));
    }
    bytes[at] = (byte) random.nextInt(256);
    return Bytes.of(bytes);
  }
}
