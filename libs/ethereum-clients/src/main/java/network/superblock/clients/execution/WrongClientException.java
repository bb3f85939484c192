package network.superblock.clients.execution;

import network.superblock.service.lifecycle.UnavailableException;

/** The execution client will not do its work before a person has changed a setting. */
public final class WrongClientException extends UnavailableException {

  /** Makes an exception whose message tells an operator what is wrong and what to do. */
  public WrongClientException(String message) {
    super(message);
  }
}
