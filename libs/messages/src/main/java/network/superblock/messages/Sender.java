package network.superblock.messages;

import java.util.regex.Pattern;
import network.superblock.ethereum.ChainId;

/** The service that wrote a Kafka record, encoded as {@code role/name}. */
public sealed interface Sender {

  Role role();

  /** Returns a replica's name, or a sequencer's chain ID in decimal. */
  String name();

  default String id() {
    return role().wireName() + "/" + name();
  }

  record Sequencer(ChainId chain) implements Sender {

    @Override
    public Role role() {
      return Role.SEQUENCER;
    }

    @Override
    public String name() {
      return chain.toString();
    }

    @Override
    public String toString() {
      return id();
    }
  }

  /**
   * A Kafka record's sender that is a replica of any service other than a sequencer.
   *
   * @param name 1 to 64 letters, digits, dots, hyphens and underscores; also used in leader claims
   */
  record Publisher(Role role, String name) implements Sender {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    public Publisher {
      if (role == Role.SEQUENCER) {
        throw new IllegalArgumentException("a sequencer is not a publisher service");
      }
      if (!NAME.matcher(name).matches()) {
        throw new IllegalArgumentException("not a sender's name: " + name);
      }
    }

    @Override
    public String toString() {
      return id();
    }
  }

  /**
   * Parses the {@code role/name} id of a Kafka record's sender.
   *
   * @throws IllegalArgumentException if {@code id} is not a canonical sender id
   */
  static Sender parse(String id) {
    var slash = id.indexOf('/');
    if (slash < 0 || id.length() > 128) {
      throw notASender(id);
    }
    var role = Role.named(id.substring(0, slash)).orElseThrow(() -> notASender(id));
    var name = id.substring(slash + 1);
    var sender =
        role == Role.SEQUENCER ? new Sequencer(chainNamed(name)) : new Publisher(role, name);
    if (!sender.id().equals(id)) {
      throw notASender(id);
    }
    return sender;
  }

  private static ChainId chainNamed(String name) {
    return new ChainId(Long.parseLong(name));
  }

  private static IllegalArgumentException notASender(String id) {
    return new IllegalArgumentException("not a sender: " + id);
  }
}
