package network.superblock.messages.envelope;

/** The Kafka record headers. All are text, so that standard tools can show and filter them. */
public enum EnvelopeHeader {
  /** The Kafka header with the message's type, named as in the .proto file. */
  MESSAGE_TYPE("sbcp-message-type"),
  /** The Kafka header that identifies the sending service, as {@code role/name}. */
  SENDER("sbcp-sender"),
  /** The Kafka header with the Ethereum address of the record's signing key, in 0x-hex. */
  KEY_ID("sbcp-key-id"),
  /** The Kafka header with the record's 64-byte signature (EIP-2098), in hex. */
  SIGNATURE("sbcp-signature"),
  /** The Kafka header with the sender's leadership term in decimal, or 0 if it has none. */
  TERM("sbcp-term"),
  /** The Kafka header with the record's format version and release; absent in format version 1. */
  FORMAT("sbcp-format"),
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
