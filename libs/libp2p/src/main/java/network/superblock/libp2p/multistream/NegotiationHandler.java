package network.superblock.libp2p.multistream;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import java.util.function.Consumer;

/**
 * A Netty handler that negotiates a connection's next protocol with multistream-select, then
 * removes itself. Bytes that follow the negotiation go to the handlers that {@code next} adds.
 */
public final class NegotiationHandler extends ByteToMessageDecoder {

  private final Negotiation negotiation;
  private final Consumer<ChannelHandlerContext> next;
  private boolean opened;

  public NegotiationHandler(Negotiation negotiation, Consumer<ChannelHandlerContext> next) {
    this.negotiation = negotiation;
    this.next = next;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    if (context.channel().isActive()) {
      open(context);
    }
  }

  @Override
  public void channelActive(ChannelHandlerContext context) throws Exception {
    open(context);
    super.channelActive(context);
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    var reply = context.alloc().buffer();
    try {
      var agreed = negotiation.advance(in, reply);
      if (reply.isReadable()) {
        send(context, reply.retain());
      }
      if (agreed.isPresent()) {
        next.accept(context);
        context.pipeline().remove(this);
      }
    } finally {
      reply.release();
    }
  }

  private void open(ChannelHandlerContext context) {
    if (opened) {
      return;
    }
    opened = true;
    var opening = context.alloc().buffer();
    negotiation.open(opening);
    send(context, opening);
  }

  private static void send(ChannelHandlerContext context, ByteBuf bytes) {
    var _ = context.writeAndFlush(bytes, context.voidPromise());
  }
}
