package network.superblock.bench.assembly;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.Set;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.report.Latencies;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.messages.envelope.EnvelopeVerifier;
import network.superblock.messages.envelope.SignedRecord;
import network.superblock.messages.envelope.Verification;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.publishing.PrePublishCheck;
import network.superblock.protocol.publishing.SlotCheckResult;
import network.superblock.protocol.superblock.BlocksTree;

/**
 * Measures, on one thread and without Kafka, how fast a slot of many rollups is closed and checked.
 * It covers the verdicts' signatures, the publisher's steps, the signed SlotClosed, the superblock
 * service's check and every chain's proof.
 */
public final class AssemblyBenchmark implements Benchmark {

  private static final int ROLLUPS = 1000;
  private static final int WARM_UP = 20;
  private static final int SLOTS = 30;
  private static final double MILLIS = 250;
  private static final NetworkId NETWORK = new NetworkId("bench");
  private static final Sender STORE = new Sender.Publisher(Role.BLOCK_STORE_SERVICE, "bench");
  private static final Sender LEADER = new Sender.Publisher(Role.SLOT_SERVICE, "bench");

  private final SigningKey key = SigningKey.generate(new SecureRandom());
  private final EnvelopeVerifier verifier =
      new EnvelopeVerifier(NETWORK, _ -> Set.of(key.address()));
  private final EnvelopeSigner store = new EnvelopeSigner(NETWORK, STORE, key);
  private final EnvelopeSigner leader = new EnvelopeSigner(NETWORK, LEADER, key);

  @Override
  public void run(RunFraction fraction, Results results) {
    var rollups = fraction.of(ROLLUPS);
    var network = new ManyRollups(rollups - rollups % 2);
    var settled = network.genesis();
    var all = new Latencies();
    var unsigned = new Latencies();
    for (var i = 0; i < fraction.of(WARM_UP); i++) {
      settled = once(network, settled, all, unsigned);
    }
    all.clear();
    unsigned.clear();
    for (var i = 0; i < fraction.of(SLOTS); i++) {
      settled = once(network, settled, all, unsigned);
    }
    var of = "closing and assembling a slot of %,d rollups".formatted(settled.heads().size());
    results.add(
        Measurement.of("assembly.p50", of + ", p50", all.median(), "ms")
            .against(Target.atMost(MILLIS)));
    results.add(Measurement.of("assembly.max", of + ", worst", all.percentile(100), "ms"));
    results.add(
        Measurement.of(
            "assembly.unsigned",
            "    of that without the verdicts' signatures, p50",
            unsigned.median(),
            "ms"));
  }

  private SettledState once(
      ManyRollups network, SettledState before, Latencies all, Latencies unsigned) {
    var records =
        network.seal().stream().map(each -> store.sign(Topic.BLOCK_VERDICT, each)).toList();
    var begin = System.nanoTime();
    var verdicts = records.stream().map(this::believed).toList();
    var read = System.nanoTime();
    var closed = network.close(verdicts);
    var _ = leader.sign(Topic.SLOT, new Term(1), closed);
    var settled = assemble(before, closed, verdicts.size());
    var end = System.nanoTime();
    all.add(end - begin);
    unsigned.add(end - read);
    return settled;
  }

  private Accepted believed(SignedRecord record) {
    if (verifier.verify(record) instanceof Verification.Verified(Accepted verdict, _, _)) {
      return verdict;
    }
    throw new IllegalStateException("a verdict is not believed");
  }

  private static SettledState assemble(SettledState before, SlotClosed closed, int blocks) {
    if (!(PrePublishCheck.of(before, 0, closed, Instant.EPOCH)
        instanceof SlotCheckResult.Sound sound)) {
      throw new IllegalStateException("no sound superblock: " + closed);
    }
    var superblock = sound.superblock();
    if (superblock.blocks().size() != blocks) {
      throw new IllegalStateException("blocks were left out");
    }
    var tree = BlocksTree.of(superblock.blocks());
    var hash = superblock.hash();
    for (var chain : superblock.blocks().keySet()) {
      if (tree.proofOf(chain).isEmpty() || hash.equals(tree.root())) {
        throw new IllegalStateException("a proof is missing");
      }
    }
    return sound.settled();
  }
}
