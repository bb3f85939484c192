package network.superblock.cli.xt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import network.superblock.cli.command.RefusedException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.XtBuilder;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The network that prepares an xT may be hostile. */
class XtSigningTest {

  private static final SigningKey KEY = SigningKey.fromHex("46".repeat(32));
  private static final Address TO = Address.fromHex("35".repeat(20));
  private static final Address MAILBOX = Address.fromHex("bb".repeat(20));
  private static final Instant DEADLINE = Instant.ofEpochSecond(1_800_000_000);
  private static final Instant NOW = DEADLINE.minusSeconds(600);
  private static final Wei FEE = Wei.of(400_000);
  private static final ChainId A = new ChainId(1);
  private static final ChainId B = new ChainId(2);

  private final JsonNode calls =
      JsonMapper.shared()
          .readTree(
              """
              {"legs": [{"chainId": 1, "calls": [{"to": "TO"}]}, {"chainId": 2, "calls": [{"to": "TO"}]}]}
              """
                  .replace("TO", TO.toString()));
  private final XtSigning signing = new XtSigning(calls, List.of(KEY));

  @Test
  void signsWhatTheUserAskedFor() {
    var xt = signing.sign(prepared(xt(TO)), FEE, NOW);

    assertThat(xt.at("/transactions/1/rawTransactions/0").asString())
        .isEqualTo(xt(TO).sign().transactionsOn(B).getFirst().toString());
  }

  @Test
  void signsNothingThatIsBoundToOtherCalls() {
    var longer = xt(TO).add(B, KEY, call(TO));
    for (var other : List.of(xt(MAILBOX), longer)) {
      assertThatThrownBy(() -> signing.sign(prepared(other), FEE, NOW))
          .hasMessageContaining("binding belongs to other transactions");
    }
  }

  @Test
  void signsNothingWithTooHighFeesALateDeadlineOrAMalformedAnswer() {
    var answer = prepared(xt(TO));
    assertThatThrownBy(() -> signing.sign(answer, Wei.of(399_999), NOW))
        .hasMessageContaining("--max-fee");
    assertThatThrownBy(() -> signing.sign(answer, FEE, DEADLINE.minusSeconds(3_601)))
        .hasMessageContaining("over an hour away");
    assertThatThrownBy(() -> signing.sign(calls, FEE, NOW)).hasMessageContaining("cannot be read");
  }

  @Test
  void needsAKeyForEachCall() {
    assertThatThrownBy(
            () -> new XtSigning(calls, List.of(KEY, SigningKey.fromHex("47".repeat(32)))))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining(KEY.address().toString());
  }

  private static XtBuilder xt(Address secondRecipient) {
    return new XtBuilder(new NetworkId("devnet"), MAILBOX, DEADLINE)
        .add(A, KEY, call(TO))
        .add(B, KEY, call(secondRecipient));
  }

  private static Transaction call(Address to) {
    return Transaction.call(0, 100_000, Wei.of(2), Wei.of(1), to, Bytes.EMPTY);
  }

  private static JsonNode prepared(XtBuilder xt) {
    var leg =
        """
        {"transactions": [{"nonce": 0, "gas": 100000, "maxFeePerGas": 2, "maxPriorityFeePerGas": 1,
                           "accessList": [{"address": "%s"}]}]}\
        """
            .formatted(MAILBOX);
    return JsonMapper.shared()
        .readTree(
            """
            {"binding": {"networkId": "devnet", "hash": "%s", "deadline": 1800000000}, "legs": [%s, %s]}\
            """
                .formatted(xt.binding().hash(), leg, leg));
  }
}
