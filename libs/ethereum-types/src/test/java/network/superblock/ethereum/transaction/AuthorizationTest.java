package network.superblock.ethereum.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import org.junit.jupiter.api.Test;

class AuthorizationTest {

  private static final ChainId CHAIN = new ChainId(7);
  private static final SigningKey SENDER = SigningKey.fromHex("51".repeat(32));
  private static final SigningKey OTHER = SigningKey.fromHex("52".repeat(32));
  private static final Address DELEGATE = Address.fromHex("de".repeat(20));

  @Test
  void itHasAnAuthorityOnlyOnItsChainAndWithACanonicalSignature() {
    var it = Authorization.sign(CHAIN, DELEGATE, 3, SENDER);
    var anywhere = TransactionFields.authorize(BigInteger.ZERO, DELEGATE, 3, SENDER);
    var highS = new Authorization(it.chain(), DELEGATE, 3, 0, it.r(), it.s().setBit(255));
    var badParity = new Authorization(it.chain(), DELEGATE, 3, it.yParity() + 2, it.r(), it.s());

    assertThat(it.authorityOn(CHAIN)).contains(SENDER.address());
    assertThat(anywhere.authorityOn(CHAIN)).contains(SENDER.address());
    assertThat(it.authorityOn(new ChainId(8))).isEmpty();
    assertThat(highS.authorityOn(CHAIN)).isEmpty();
    assertThat(badParity.authorityOn(CHAIN)).isEmpty();
  }

  @Test
  void onlyTheSendersAuthorizationsThatApplyUseItsNonces() {
    var body =
        Transaction.call(5, 200_000, Wei.of(1), Wei.of(1), DELEGATE, Bytes.EMPTY)
            .withAuthorizations(
                List.of(
                    Authorization.sign(CHAIN, DELEGATE, 5, SENDER),
                    Authorization.sign(CHAIN, DELEGATE, 6, SENDER),
                    Authorization.sign(CHAIN, DELEGATE, 7, OTHER),
                    Authorization.sign(new ChainId(8), DELEGATE, 7, SENDER),
                    Authorization.sign(CHAIN, DELEGATE, 8, SENDER)));

    assertThat(SignedTransaction.sign(body, SENDER, CHAIN).senderNonces(CHAIN))
        .containsExactly(5L, 6L);
  }
}
