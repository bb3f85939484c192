package network.superblock.ethereum.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.rlp.RlpDecoder;
import network.superblock.ethereum.rlp.RlpLimits;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.ethereum.signature.SigningKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionSenderTest {

  private static final SigningKey KEY = SigningKey.fromHex("46".repeat(32));

  @ParameterizedTest
  @EnumSource(Transaction.Type.class)
  void findsTheSenderOfEveryTypeThatWeSign(Transaction.Type type) {
    for (var nonce = 0; nonce < 8; nonce++) {
      var price = Wei.of(7);
      var body =
          new Transaction(
              type,
              nonce,
              21_000,
              price,
              price,
              Optional.empty(),
              Wei.ZERO,
              Bytes.EMPTY,
              List.of());
      var raw = SignedTransaction.sign(body, KEY, new ChainId(77_777)).raw();

      assertThat(TransactionSender.of(raw)).contains(KEY.address());
      assertThat(TransactionSender.usesKeyOf(KEY.address(), raw)).isTrue();
      assertThat(TransactionSender.usesKeyOf(Address.ZERO, raw)).isFalse();
      assertThat(TransactionDecoder.gasLimitOf(raw)).isEqualTo(21_000);
    }
  }

  /** Signed by eth-account: one without replay protection, and one of EIP-7702. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "f86301843b9aca0082520894353535353535353535353535353535353535353501801ca0e7b1499d3b1a"
            + "b5d2358574f23615780796a1d6174377ffe0bad6fbccd247b2dca0465e4155821d4d37eea44c15cdaf52"
            + "0437884fea0b81beed3bfde17b40260668",
        "04f8cf83012fd102843b9aca008477359400830186a09435353535353535353535353535353535353535"
            + "358080c0f85ff85d83012fd19435353535353535353535353535353535353535350301a006f1b067b714"
            + "20b579df436353fddb45c5371c1202914b930ce64e15a08c01fda02c1afde6a5ee712146185439b45018"
            + "f8ef9be91ccd32f2ede83920bf3c87dbab01a0ef094f1f9ddbabfbb84f031979f27c5e3f1ee6e59281eb"
            + "5fa4806a6ec27dd4eda00235103026be0b3a95ad92c72c97e45b81806f2cbb62f3699a26e22865dfeb53"
      })
  void findsTheSenderOfWhatOthersSign(String raw) {
    assertThat(TransactionSender.of(Bytes.fromHex(raw))).contains(KEY.address());
  }

  /** A client skips an invalid authorization, and applies those behind it. */
  @Test
  void findsAnAuthorityBehindAuthorizationsThatOurDecoderRefuses() throws MalformedRlpException {
    var forAllChains = TransactionFields.authorize(BigInteger.ZERO, Address.ZERO, 3, KEY);
    var body =
        new Transaction(
            Transaction.Type.SET_CODE,
            0,
            99_000,
            Wei.ZERO,
            Wei.ZERO,
            Optional.of(Address.ZERO),
            Wei.ZERO,
            Bytes.EMPTY,
            List.of(),
            List.of(forAllChains));
    var raw =
        SignedTransaction.sign(body, SigningKey.fromHex("47".repeat(32)), new ChainId(1)).raw();
    var fields = RlpDecoder.decode(raw.slice(1, raw.size()), RlpLimits.TRANSACTION).asList();
    var nonce = RlpString.of(Bytes.fromHex("ff".repeat(8)));

    for (var word : List.of(RlpString.EMPTY, RlpString.of(Bytes.fromHex("ff".repeat(32))))) {
      var invalid =
          RlpList.of(word, RlpString.of(Address.ZERO), nonce, RlpString.of(255), word, word);
      var changed = new ArrayList<>(fields.items());
      changed.set(9, RlpList.of(invalid, fields.list(9).get(0)));
      var hidden = raw.slice(0, 1).concat(RlpList.of(changed).encoded());

      assertThat(TransactionSender.usesKeyOf(KEY.address(), hidden)).isTrue();
    }
  }

  @Test
  void findsNoneWhereThereIsNoTransaction() {
    for (var none : List.of("", "02", "c0", "02c0", "05ff")) {
      assertThat(TransactionSender.of(Bytes.fromHex(none)))
          .as(none)
          .isEqualTo(Optional.<Address>empty());
      assertThat(TransactionSender.usesKeyOf(KEY.address(), Bytes.fromHex(none))).isFalse();
    }
  }
}
