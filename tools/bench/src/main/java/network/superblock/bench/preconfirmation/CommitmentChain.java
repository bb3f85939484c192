package network.superblock.bench.preconfirmation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.signature.CommitmentSignatures;
import network.superblock.preconfirmation.signature.SigningDomain;
import network.superblock.preconfirmation.ssz.PreconfCommitment;
import network.superblock.preconfirmation.ssz.Preconfirmation;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.ssz.UInt256;

/** Signs a chain of preconfirmation commitments, starting at block 1. */
final class CommitmentChain {

  static final ChainId CHAIN = new ChainId(167000);
  static final SigningKey KEY = SigningKey.fromHex("2a".repeat(32));

  private static final Address SLASHER = Address.of(new byte[20]);
  private static final Hash32 FIRST_PARENT = filled(7);
  private static final long WINDOW_END = 4_000_000_000L;

  private final CommitmentSignatures signatures = new CommitmentSignatures(SigningDomain.DEFAULT);

  private Hash32 parent = FIRST_PARENT;

  private long number;

  /** Returns the gossip node's default settings, with the outbound rate limit lifted. */
  static SdkConfig config() {
    var settings = new SdkConfig.Builder();
    settings.outboundRate = new SdkConfig.RequestRate(1 << 20, 1 << 20, Duration.ofSeconds(10));
    return settings.build(CHAIN, SLASHER);
  }

  List<SignedCommitment> next(int count) {
    var blocks = new ArrayList<SignedCommitment>(count);
    for (var i = 0; i < count; i++) {
      blocks.add(next());
    }
    return blocks;
  }

  private SignedCommitment next() {
    number++;
    var promised =
        new Preconfirmation(
            false,
            UInt256.of(number),
            UInt256.of(1_000_000 + number),
            UInt256.of(30_000_000),
            KEY.address(),
            UInt256.of(100),
            filled(1),
            parent,
            UInt256.of(WINDOW_END),
            KEY.address(),
            UInt256.of(6));
    parent = promised.hash();
    return signatures.sign(new PreconfCommitment(promised, SLASHER), KEY);
  }

  private static Hash32 filled(int with) {
    var bytes = new byte[32];
    Arrays.fill(bytes, (byte) with);
    return Hash32.of(bytes);
  }
}
