/** Converts protocol messages to and from protobuf. {@link MessageCodec} is the entry point. */
package network.superblock.messages.codec;
