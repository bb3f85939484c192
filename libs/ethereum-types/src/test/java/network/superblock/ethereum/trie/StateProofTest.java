package network.superblock.ethereum.trie;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.Vectors;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.ethereum.trie.ProofResult.Absent;
import network.superblock.ethereum.trie.ProofResult.Invalid;
import network.superblock.ethereum.trie.ProofResult.Present;
import org.junit.jupiter.api.Test;

class StateProofTest {

  @Test
  void agreesWithAnotherImplementationOnPresenceAndAbsence() {
    var root = Hash32.ZERO;
    var seen = 0;
    for (var line : Vectors.lines("account-proofs.txt")) {
      if (line.get(0).equals("root")) {
        root = Hash32.fromHex(line.get(1));
        continue;
      }
      var number = Integer.parseInt(line.get(0));
      var proven =
          StateProof.account(root, new Address(Vectors.value(number, 20)), Vectors.bytes(line, 2));
      assertThat(proven)
          .isEqualTo(
              line.get(1).equals("present") ? new Present<>(account(number)) : new Absent<>());
      seen++;
    }
    assertThat(seen).isEqualTo(40);
  }

  @Test
  void provesEverySlotOfAStorageTrie() {
    var storage = StorageTrie.random(11, 300);
    for (var slot : storage.words().entrySet()) {
      assertThat(storage.prove(slot.getKey())).isEqualTo(new Present<>(slot.getValue()));
    }
    for (var i = 0; i < 300; i++) {
      assertThat(storage.prove(Vectors.hash("absent " + i))).isEqualTo(new Absent<>());
    }
  }

  @Test
  void refusesAMissingAnAlteredAndAnExtraNode() {
    var storage = StorageTrie.random(12, 300);
    var slot = storage.words().firstKey();
    var proof = storage.proof(slot);
    assertThat(proof).hasSizeGreaterThan(2);
    for (var i = 0; i < proof.size(); i++) {
      var missing = new ArrayList<>(proof);
      missing.remove(i);
      assertInvalid(storage, slot, missing);
      var doubled = new ArrayList<>(proof);
      doubled.add(i, proof.get(i));
      assertInvalid(storage, slot, doubled);
      for (var at = 0; at < proof.get(i).size(); at++) {
        var node = proof.get(i).toArray();
        node[at] ^= 1;
        var altered = new ArrayList<>(proof);
        altered.set(i, Bytes.of(node));
        assertInvalid(storage, slot, altered);
      }
    }
  }

  @Test
  void refusesTheProofOfAnotherKeyOrRoot() {
    var storage = StorageTrie.random(13, 300);
    var first = storage.words().firstKey();
    var last = storage.words().lastKey();
    assertInvalid(storage, first, storage.proof(last));
    assertThat(StateProof.storage(Vectors.hash("root"), first, storage.proof(first)))
        .isInstanceOf(Invalid.class);
  }

  @Test
  void readsBothProofsOfAnEmptyTrieAndNoOther() {
    var slot = Vectors.hash("slot");
    var emptyNode = RlpString.EMPTY.encoded();
    assertThat(empty(slot, List.of())).isEqualTo(new Absent<>());
    assertThat(empty(slot, List.of(emptyNode))).isEqualTo(new Absent<>());
    assertThat(empty(slot, List.of(emptyNode, emptyNode))).isInstanceOf(Invalid.class);
  }

  @Test
  void refusesAProofWithoutEndBeforeReadingIt() {
    var slot = Vectors.hash("slot");
    List<Bytes> endless = java.util.Collections.nCopies(66, Bytes.of(new byte[1 << 10]));
    assertThat(StateProof.storage(Vectors.hash("root"), slot, endless))
        .isEqualTo(new Invalid<>("more nodes than a key has nibbles"));
    var huge = Bytes.of(new byte[1 << 20]);
    assertThat(StateProof.storage(Vectors.hash("root"), slot, List.of(huge)))
        .isEqualTo(new Invalid<>("the input has 1048576 bytes, at most 1024"));
  }

  private static ProofResult<Hash32> empty(Hash32 slot, List<Bytes> nodes) {
    return StateProof.storage(PatriciaTrie.EMPTY_ROOT, slot, nodes);
  }

  private static void assertInvalid(StorageTrie storage, Hash32 slot, List<Bytes> nodes) {
    assertThat(StateProof.storage(storage.root(), slot, nodes)).isInstanceOf(Invalid.class);
  }

  private static AccountState account(int number) {
    return new AccountState(
        BigInteger.valueOf(number),
        BigInteger.valueOf(number).multiply(BigInteger.TEN.pow(15)),
        Vectors.hash("storage " + number),
        Vectors.hash("code " + number));
  }
}
