package network.superblock.clients.execution;

import network.superblock.service.lifecycle.UnavailableException;

/** Thrown if the execution client is unusable until an operator fixes the configuration. */
public final class WrongClientException extends UnavailableException {

  /** Makes an exception whose message tells an operator what is wrong and what to do. */
  public WrongClientException(String message) {
    super(message);
  }
}
