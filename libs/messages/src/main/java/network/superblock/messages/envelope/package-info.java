/**
 * Signs records and checks that their senders may write them. See docs/spec/messages.md,
 * "Envelopes".
 *
 * <p>The signature covers the SHA-256 of these fields, each prefixed with its length in four
 * big-endian bytes: {@code superblock.envelope.v1}, network id, topic, record key, message type,
 * sender id, term (eight bytes) and value. It does not cover the trace context.
 */
package network.superblock.messages.envelope;
