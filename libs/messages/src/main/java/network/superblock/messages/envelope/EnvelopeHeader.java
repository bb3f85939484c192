package network.superblock.messages.envelope;

/** The Kafka record headers. All are text, so that standard tools can show and filter them. */
public enum EnvelopeHeader {
  /** The name of the message's oneof field in the .proto file. */
  MESSAGE_TYPE("sbcp-message-type"),
  /** The Kafka header that identifies the sending service, as {@code role/name}. */
  SENDER("sbcp-sender"),
  /** The signing key's Ethereum address in 0x-hex. */
  KEY_ID("sbcp-key-id"),
  /** The 64-byte compact signature (EIP-2098), in hex. */
  SIGNATURE("sbcp-signature"),
  /** The writer's leadership term in decimal, or 0 if it has none. */
  TERM("sbcp-term"),
  /** W3C trace context; not signed. */
  TRACE_PARENT("traceparent"),
  /** On a dead-letter topic: why the record was refused. */
  REFUSAL("sbcp-refusal");

  private final String key;

  EnvelopeHeader(String key) {
    this.key = key;
  }

  public String key() {
    return key;
  }
}
