package network.superblock.bench.admission;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import network.superblock.api.ApiJson;
import network.superblock.api.xt.XtSubmission;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.binding.XtBuilder;

/** A user who signs EIP-1559 transactions, an xT of two chains at a time. */
final class Wallet {

  private static final List<ChainId> CHAINS = List.of(new ChainId(77_777), new ChainId(88_888));
  private static final Duration LIFETIME = Duration.ofMinutes(30);
  private static final Address CONTRACT = new Address(Bytes.fromHex("0x" + "aa".repeat(20)));
  // A contract's call with three arguments.
  private static final Bytes INPUT = Bytes.of(new byte[100]);
  private static final long GAS = 200_000;
  private static final Wei GWEI = Wei.of(1_000_000_000);

  private final SigningKey key;
  private long nonce;

  Wallet(int number) {
    var secret = Keccak256.hash(("wallet " + number).getBytes(UTF_8));
    this.key = SigningKey.fromHex(HexFormat.of().formatHex(secret));
  }

  /** The JSON of another xT. */
  String nextXt() {
    var deadline = Instant.now().plus(LIFETIME);
    var xt = new XtBuilder(BenchedQueueService.NETWORK, BenchedQueueService.MAILBOX, deadline);
    var call = Transaction.call(nonce++, GAS, GWEI.times(2), GWEI, CONTRACT, INPUT);
    CHAINS.forEach(chain -> xt.add(chain, key, call));
    return ApiJson.MAPPER.writeValueAsString(XtSubmission.of(xt.sign()));
  }
}
