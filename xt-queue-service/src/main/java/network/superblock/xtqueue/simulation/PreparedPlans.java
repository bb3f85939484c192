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
 * Caches the mailbox messages found while preparing an xT for signing. If the xT is then submitted
 * unchanged, bundle planning starts from them without first simulating it alone. The cache is per
 * replica, and a miss only costs time. Thread-safe.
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

  /** Returns the mailbox messages cached when the xT was prepared for signing. Evicts them. */
  public Optional<List<MailboxMessage>> take(Hash32 binding) {
    return Optional.ofNullable(byBinding.remove(binding));
  }

  private static int sizeOf(List<MailboxMessage> messages) {
    return BYTES_OF_AN_ENTRY
        + messages.stream().mapToInt(message -> BYTES_OF_AN_ENTRY + message.size()).sum();
  }
}
