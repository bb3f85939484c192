package network.superblock.xtqueue.simulation;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.binding.BindingCheck;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.mailbox.MailboxMessage;
import org.springframework.stereotype.Component;

/**
 * Caches the mailbox messages found while preparing an xT for signing. If the xT is then submitted
 * with no change but its fee caps, bundle planning starts from them without first simulating it
 * alone. The cache is per replica, and a miss only costs time. Thread-safe.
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

  private final NetworkId network;

  PreparedPlans(NetworkId network) {
    this.network = network;
  }

  void add(XtBinding binding, List<XtBinding.Unsigned> xt, List<MailboxMessage> messages) {
    byBinding.put(binding.hash(), messages);
    byBinding.put(hashWithoutFeeCaps(binding, xt), messages);
  }

  /** Finds the messages of a submitted xT whose signer has raised its fee caps, as the SDKs do. */
  public void recognize(XtBinding binding, List<BindingCheck.BoundLeg> legs) {
    var xt = new ArrayList<XtBinding.Unsigned>();
    for (var leg : legs) {
      for (var signed : leg.transactions()) {
        var own =
            signed.body().accessList().stream().filter(it -> !it.account().equals(leg.mailbox()));
        var body = signed.body().withAccessList(own.toList());
        xt.add(new XtBinding.Unsigned(leg.chain(), signed.sender(), body));
      }
    }
    take(hashWithoutFeeCaps(binding, xt)).ifPresent(it -> byBinding.put(binding.hash(), it));
  }

  /** Returns the mailbox messages cached when the xT was prepared for signing. Evicts them. */
  public Optional<List<MailboxMessage>> take(Hash32 binding) {
    return Optional.ofNullable(byBinding.remove(binding));
  }

  private Hash32 hashWithoutFeeCaps(XtBinding binding, List<XtBinding.Unsigned> xt) {
    var uncapped =
        xt.stream()
            .map(it ->
                new XtBinding.Unsigned(it.chain(), it.sender(), it.body().withFeeCap(Wei.ZERO)));
    return XtBinding.of(network, binding.deadline(), uncapped.toList()).hash();
  }

  private static int sizeOf(List<MailboxMessage> messages) {
    return BYTES_OF_AN_ENTRY
        + messages.stream().mapToInt(message -> BYTES_OF_AN_ENTRY + message.size()).sum();
  }
}
