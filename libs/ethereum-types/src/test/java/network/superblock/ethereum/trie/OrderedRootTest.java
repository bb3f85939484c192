package network.superblock.ethereum.trie;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.Vectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrderedRootTest {

  @Test
  void agreesWithAnotherImplementationAroundEachIndexSize() {
    for (var line : Vectors.lines("ordered-roots.txt")) {
      var size = Integer.parseInt(line.get(0));
      var values =
          IntStream.range(0, size).mapToObj(i -> Vectors.value(i, 1 + 37 * i % 101)).toList();
      assertThat(OrderedRoot.of(values))
          .as("%d values", size)
          .isEqualTo(Hash32.fromHex(line.get(1)));
    }
  }

  @Test
  void theRootOfNothingIsTheEmptyRoot() {
    assertThat(OrderedRoot.of(List.of()))
        .isEqualTo(
            Hash32.fromHex("56e81f171bcc55a6ff8345e692c0f86e5b48e01b996cadc001622fb5e363b421"));
  }

  /** The keys are not in the list's order: 0 follows 127, and the longer keys follow 0. */
  @ParameterizedTest
  @CsvSource({"1,1", "2,1", "17,16", "128,3", "129,128", "130,129", "300,257", "2857,5"})
  void provesTheFirstValuesAndNoOthers(int size, int count) {
    var values = IntStream.range(0, size).mapToObj(i -> Vectors.value(i, 40)).toList();
    var first = new ArrayList<>(values.subList(0, count));
    var proof = new ArrayList<>(OrderedRoot.proveFirst(values, count));
    var root = OrderedRoot.of(values);

    assertThat(proof).hasSizeLessThan(64);
    assertThat(OrderedRoot.ofFirst(first, size, proof)).contains(root);

    first.set(count - 1, Vectors.value(size, 40));
    assertThat(OrderedRoot.ofFirst(first, size, proof).orElseThrow()).isNotEqualTo(root);
    proof.add(root);
    assertThat(OrderedRoot.ofFirst(first, size, proof)).isEmpty();
  }
}
