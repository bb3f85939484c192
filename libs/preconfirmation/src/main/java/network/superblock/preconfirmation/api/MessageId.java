package network.superblock.preconfirmation.api;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;

/** Names a message for deduplication: keccak256 of its topic, a zero byte and its payload. */
public record MessageId(Hash32 hash) {

  public static MessageId of(String topic, ByteString payload) {
    var name = topic.getBytes(StandardCharsets.UTF_8);
    var hasher = new Keccak256().update(name).update((byte) 0);
    return new MessageId(Hash32.of(hasher.update(payload.toByteArray()).digest()));
  }

  @Override
  public String toString() {
    return hash.toString();
  }
}
