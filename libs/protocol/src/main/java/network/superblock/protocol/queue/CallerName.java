package network.superblock.protocol.queue;

/**
 * Names who has sent an xT to the network: an IP address or an API key, never a wallet. See
 * docs/policy/credit.md, "Strikes".
 *
 * @param value an address, or the name of a key or a service. Only these names have a space
 */
public record CallerName(String value) {

  /** Says whether an operator knows this caller, so that nobody can make many like it. */
  public boolean hasKey() {
    return value.contains(" ");
  }
}
