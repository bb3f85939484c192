package network.superblock.sequencer.preconfirmation;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.ethereum.signature.Signer;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Sender;
import network.superblock.preconfirmation.signature.CommitmentSignatures;
import network.superblock.preconfirmation.signature.SigningDomain;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.BlockEvidence;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.service.kafka.TopicClients;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A second signature for one height could be slashed, so the test counts the signatures. */
@Tag("acceptance")
class PreconfirmationWriterIT {

  private static final ChainId CHAIN = new ChainId(71_902);
  private static final Sender SENDER = new Sender.Sequencer(CHAIN);

  @AutoClose private final TestNetwork network = TestNetwork.start();
  private final AtomicInteger signatures = new AtomicInteger();
  private final SigningKey key = TestNetwork.keyOf(SENDER);
  private final PreconfirmationWriter writer =
      new PreconfirmationWriter(
          CHAIN,
          network.schedule(),
          new CommitmentSignatures(SigningDomain.DEFAULT),
          key.address(),
          countingSigner(),
          network.closing(
              network.beanOf(SENDER, TopicClients.class).writer("test", TestNetwork.TIMEOUT)));

  @Test
  void signsNoHeightAgainAfterARewindOfAnyDepth() {
    writer.caughtUp();
    LongStream.rangeClosed(1, 300).forEach(number -> accept(number, Hash32.ZERO));
    assertThat(signatures).hasValue(300);

    LongStream.rangeClosed(2, 301).forEach(number -> accept(number, TestNetwork.GENESIS_HASH));

    assertThat(signatures).hasValue(301);
  }

  @Test
  void signsNothingWhileALaterRunReadsTheTopicsAgain() {
    writer.caughtUp();
    writer.catchingUp();

    accept(1, Hash32.ZERO);

    assertThat(signatures).hasValue(0);
  }

  private Signer countingSigner() {
    return (Signer)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Signer.class},
            (_, method, arguments) -> {
              if (method.getName().startsWith("sign")) {
                signatures.incrementAndGet();
              }
              return method.invoke(key, arguments);
            });
  }

  private void accept(long height, Hash32 fork) {
    var number = new BlockNumber(height);
    var now = network.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    var none = Hash32.ZERO;
    var header =
        new BlockHeader(
            fork,
            key.address(),
            none,
            Hash32.ZERO,
            none,
            Bytes.of(new byte[256]),
            BigInteger.ZERO,
            number,
            1,
            0,
            now,
            Bytes.EMPTY,
            none,
            Bytes.of(new byte[8]),
            BigInteger.ONE,
            none,
            0,
            0,
            none,
            none);
    var rlp = new EthereumBlock(header, List.of()).encoded();
    var slot = network.schedule().slotAt(now);
    writer.read(
        new L2Block(
            slot,
            CHAIN,
            number,
            header.hash(),
            fork,
            List.of(),
            rlp,
            List.of(),
            BlockEvidence.NONE));
    var head = new ChainHead(number, header.hash(), now, MailboxRoots.EMPTY);
    writer.read(
        new BlockVerdict.Accepted(CHAIN, head, fork, List.of(), BlockVerdict.CheckedBy.EVIDENCE));
  }
}
