package network.superblock.libp2p.noise;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.PublicKey;

/** Runs the Noise handshake, then replaces itself with handlers that encrypt and decrypt. */
public final class NoiseHandler extends ByteToMessageDecoder {

  public static final String PROTOCOL = "/noise";

  // The size limit of a Noise handshake message, which holds only keys, a signature and possibly
  // small extensions.
  private static final int MAX_HANDSHAKE_MESSAGE = 4096;

  private final Handshake handshake;
  private final boolean initiator;
  private final BiConsumer<ChannelHandlerContext, PublicKey> next;
  private boolean firstRead;

  /**
   * Creates a Noise handshake handler, which must be added to a connected channel.
   *
   * @param next runs after the handshake; adds the next handlers, or throws to reject the peer
   */
  public NoiseHandler(
      Identity identity,
      boolean initiator,
      SecureRandom random,
      BiConsumer<ChannelHandlerContext, PublicKey> next) {
    this.handshake = new Handshake(identity, random);
    this.initiator = initiator;
    this.next = next;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    if (initiator) {
      send(context, handshake.writeFirst());
    }
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    var message = Frame.read(in, MAX_HANDSHAKE_MESSAGE);
    if (message.isPresent()) {
      on(context, message.get()).ifPresent(peer -> finish(context, peer));
    }
  }

  private Optional<PublicKey> on(ChannelHandlerContext context, byte[] message) {
    if (initiator) {
      var remote = handshake.readSecond(message);
      send(context, handshake.writeThird());
      return Optional.of(remote);
    }
    if (firstRead) {
      return Optional.of(handshake.readThird(message));
    }
    firstRead = true;
    handshake.readFirst(message);
    send(context, handshake.writeSecond());
    return Optional.empty();
  }

  private void finish(ChannelHandlerContext context, PublicKey remote) {
    var keys = handshake.split();
    var decrypter = new NoiseDecrypter(keys[initiator ? 1 : 0]);
    var pipeline = context.pipeline();
    pipeline.addAfter(context.name(), null, decrypter);
    pipeline.addAfter(context.name(), null, new NoiseEncrypter(keys[initiator ? 0 : 1]));
    next.accept(pipeline.context(decrypter), remote);
    pipeline.remove(this);
  }

  private static void send(ChannelHandlerContext context, byte[] message) {
    var _ = context.writeAndFlush(Frame.write(context.alloc(), message), context.voidPromise());
  }
}
