package network.superblock.simulator.publisher;

import java.time.Instant;
import java.util.List;
import network.superblock.slot.domain.PublisherEffect;
import network.superblock.slot.domain.PublisherInput;

/** What decides for a replica: {@code Publisher}, or a broken one that a test plants. */
public interface PublisherBrain {

  List<PublisherEffect> on(PublisherInput input, Instant now);
}
