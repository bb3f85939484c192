package network.superblock.ethereum.trie;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Random;
import java.util.TreeMap;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.rlp.RlpString;
import org.junit.jupiter.api.Test;

class PatriciaTrieTest {

  @Test
  void hasTheRootOfTheNaiveTrie() {
    var random = new Random(3);
    for (var round = 0; round < 3_000; round++) {
      // Few distinct bytes make long shared paths, short values make embedded nodes.
      var keySize = 1 + random.nextInt(6);
      var entries = new TreeMap<Bytes, Bytes>();
      for (var i = random.nextInt(30); i > 0; i--) {
        entries.put(bytes(random, keySize, 4), bytes(random, 1 + random.nextInt(40), 256));
      }
      assertThat(PatriciaTrie.root(entries))
          .as("round %d", round)
          .isEqualTo(new NaiveTrie(entries).root());
    }
  }

  @Test
  void refusesWhatNoTrieOfEthereumHolds() {
    var prefixed = new TreeMap<Bytes, Bytes>();
    prefixed.put(Bytes.fromHex("12"), Bytes.fromHex("01"));
    prefixed.put(Bytes.fromHex("1234"), Bytes.fromHex("02"));
    assertThatIllegalArgumentException().isThrownBy(() -> PatriciaTrie.root(prefixed));
    var empty = new TreeMap<Bytes, Bytes>();
    empty.put(Bytes.fromHex("12"), Bytes.EMPTY);
    assertThatIllegalArgumentException().isThrownBy(() -> PatriciaTrie.root(empty));
  }

  @Test
  void theEmptyTrieHasTheHashOfTheEmptyString() {
    assertThat(PatriciaTrie.root(new TreeMap<>())).isEqualTo(RlpString.EMPTY.hash());
  }

  private static Bytes bytes(Random random, int size, int distinct) {
    var bytes = new byte[size];
    for (var i = 0; i < size; i++) {
      bytes[i] = (byte) (random.nextInt(distinct) * 17);
    }
    return Bytes.of(bytes);
  }
}
