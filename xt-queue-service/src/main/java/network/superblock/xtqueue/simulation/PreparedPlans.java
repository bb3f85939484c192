package network.superblock.xtqueue.simulation;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.mailbox.MailboxMessage;
import org.springframework.stereotype.Component;

/**
 * Remembers the messages that {@code prepare} has found. An xT that is signed as it was prepared
 * needs no second screening, and its plan starts from these messages. Each replica remembers only
 * its own, and an xT that is not found here is merely slower. Safe for many threads.
 */
@Component
public final class PreparedPlans {

  private static final long MAX_BYTES = 16 << 20;
  private static final int BYTES_OF_AN_ENTRY = 512;

  private final Map<Hash32, List<MailboxMessage>> byBinding =
      Caffeine.newBuilder()
          .maximumWeight(MAX_BYTES)
          .<Hash32, List<MailboxMessage>>weigher((_, messages) -> sizeOf(messages))
          .build()
          .asMap();

  void add(XtBinding binding, List<MailboxMessage> messages) {
    byBinding.put(binding.hash(), messages);
  }

  /** Returns the messages of a prepared xT once, so an xT that is sent again gets screened. */
  public Optional<List<MailboxMessage>> take(Hash32 binding) {
    return Optional.ofNullable(byBinding.remove(binding));
  }

  private static int sizeOf(List<MailboxMessage> messages) {
    return BYTES_OF_AN_ENTRY
        + messages.stream().mapToInt(message -> BYTES_OF_AN_ENTRY + message.size()).sum();
  }
}
