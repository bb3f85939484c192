package network.superblock.service.kafka;

import network.superblock.service.lifecycle.UnavailableException;

/** Kafka did not acknowledge records in time. They may still be in the topic. */
public final class AppendFailedException extends UnavailableException {

  AppendFailedException(String message, Throwable cause) {
    super(message, cause);
  }
}
