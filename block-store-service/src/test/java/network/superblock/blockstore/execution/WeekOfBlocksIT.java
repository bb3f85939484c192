package network.superblock.blockstore.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import network.superblock.blockstore.domain.ChainInput;
import network.superblock.blockstore.postgres.StoredBlocks;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.embedded.ForkedJvm;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.EthereumBlock;
import network.superblock.protocol.block.SyntheticBlock;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.ChainHead;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A verifying client has lost its disk. Stand-ins play it and the store, because real ones would
 * take hours.
 */
@Tag("nightly")
@Timeout(600)
class WeekOfBlocksIT {

  private static final long WEEK = Duration.ofDays(7).toSeconds() / 2;

  @Test
  void itGetsAWeekOfBlocksBackWithinASmallHeap() throws IOException {
    try (var store =
        ForkedJvm.start(
            List.of("-Xmx64m", "-XX:+ExitOnOutOfMemoryError"), Map.of(), WeekOfBlocksIT.class)) {
      assertThat(store.awaitReady()).isEqualTo("FoundValid on " + WEEK);
    }
  }

  public static void main(String[] arguments) {
    var head = new AtomicLong(1);
    var response = new CompletableFuture<ChainInput>();
    new VerifyingClient(SyntheticBlock.CHAIN, clientAt(head), new EndlessChain())
        .execute(block(WEEK + 1), response::complete);
    ForkedJvm.reportReady(response.join().getClass().getSimpleName() + " on " + head);
  }

  private static ExecutionClient clientAt(AtomicLong head) {
    InvocationHandler calls =
        (_, method, arguments) -> {
          if (method.getName().equals("head")) {
            return EthereumBlock.decode(block(head.get()).block()).header();
          }
          var number = ((Payload) arguments[0]).header().number().value();
          if (number > head.get() + 1) {
            return new PayloadStatus.Syncing("it lacks the parent");
          }
          if (method.getName().equals("adopt")) {
            head.set(number);
          }
          return new PayloadStatus.Valid();
        };
    return (ExecutionClient)
        Proxy.newProxyInstance(
            ExecutionClient.class.getClassLoader(), new Class<?>[] {ExecutionClient.class}, calls);
  }

  /** A block names its parent by that block's number, so the chain needs no memory. */
  private static L2Block block(long number) {
    var parent =
        new ChainHead(
            new BlockNumber(number - 1),
            AbiWord.of(number - 1),
            SyntheticBlock.SCHEDULE.genesis(),
            MailboxRoots.EMPTY);
    return new SyntheticBlock(SyntheticBlock.CHAIN, parent).seal();
  }

  private static final class EndlessChain implements StoredBlocks {
    @Override
    public Optional<L2Block> accepted(ChainId chain, BlockNumber number) {
      return Optional.of(block(number.value()));
    }

    @Override
    public Optional<BlockNumber> oldest(ChainId chain) {
      return Optional.of(new BlockNumber(1));
    }

    @Override
    public Optional<L2Block> find(ChainId chain, Hash32 hash) {
      return Optional.of(block(new BigInteger(hash.bytes().toArray()).longValueExact()));
    }
  }
}
