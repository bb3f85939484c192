package network.superblock.messages.codec;

import static network.superblock.messages.codec.Scalars.address;
import static network.superblock.messages.codec.Scalars.bytes;
import static network.superblock.messages.codec.Scalars.chainId;
import static network.superblock.messages.codec.Scalars.hash;
import static network.superblock.messages.codec.Scalars.instance;
import static network.superblock.messages.codec.Scalars.require;
import static network.superblock.messages.codec.Scalars.requireAtMost;
import static network.superblock.messages.codec.Scalars.write;
import static network.superblock.messages.codec.Scalars.xtId;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.v1.RollupV1;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.LogsDigest;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.RequestLimits;

/**
 * Converts the queue's offer of a bundle (XtOffer), and the message that starts its two-phase
 * commit (StartSC), to and from protobuf. They share one wire format, so any decoded offer can be
 * encoded as a StartSC. Only the sequencers validate the planned mailbox messages.
 */
final class BundleCodec {

  private static final int MAX_MESSAGES_OF_XT = RequestLimits.MAX_CHAINS * InboxLimits.MAX_MESSAGES;

  /** The decoder's limit on a bundle's mailbox messages. The queue plans far fewer. */
  private static final int MAX_MESSAGES = 16 * MAX_MESSAGES_OF_XT;

  private BundleCodec() {}

  static RollupV1.XtOffer toWire(XtOffer offer) {
    var start = new StartSc(offer.earliest(), offer.bundle());
    return RollupV1.XtOffer.newBuilder().setStart(toWire(start)).build();
  }

  static XtOffer fromWire(RollupV1.XtOffer in) {
    require(in.hasStart(), "start", "is missing");
    var start = fromWire(in.getStart());
    return new XtOffer(start.instance(), start.bundle());
  }

  /**
   * Encodes StartSC, the message that starts a bundle's two-phase commit.
   *
   * @throws IllegalArgumentException if a mailbox label is not UTF-8; the planner must reject such
   *     xTs
   */
  static RollupV1.StartSC toWire(StartSc start) {
    var bundle = start.bundle();
    var ids = bundle.ids();
    var xts = bundle.xts().stream().map(XtCodec::toWire).toList();
    var out =
        RollupV1.StartSC.newBuilder()
            .setSlot(start.instance().slot().value())
            .setXtSequenceNumber(start.instance().sequence().value())
            .setXtRequest(xts.getFirst())
            .setXtId(write(ids.getFirst()))
            .setAbortIfLate(bundle.abortsIfLate())
            .addAllMoreXtRequests(Scalars.allButFirst(xts));
    start.signature().ifPresent(it -> out.setSignature(write(it)));
    for (var index = 0; index < ids.size(); index++) {
      for (var message : bundle.messages().get(index)) {
        out.addCircMessages(toWire(ids.get(index), message));
      }
    }
    bundle
        .bases()
        .forEach((chain, base) -> {
          var wire = out.addBasesBuilder().setChainId(write(chain)).setHash(write(base));
          bundle
              .logs()
              .getOrDefault(chain, List.of())
              .forEach(logs -> wire.addLogsDigests(logs.value()));
        });
    return out.build();
  }

  static StartSc fromWire(RollupV1.StartSC in) {
    requireAtMost(Bundle.MAX_SIZE - 1, in.getMoreXtRequestsList(), "more_xt_requests");
    requireAtMost(MAX_MESSAGES, in.getCircMessagesList(), "circ_messages");
    var xts =
        Stream.concat(Stream.of(in.getXtRequest()), in.getMoreXtRequestsList().stream())
            .map(XtCodec::fromWire)
            .toList();
    var ids = xts.stream().map(XtRequest::id).toList();
    require(ids.getFirst().equals(xtId(in.getXtId())), "xT id", "does not match");
    require(Set.copyOf(ids).size() == ids.size(), "the bundle", "names an xT twice");
    var bases =
        Scalars.map(
            in.getBasesList(),
            Scalars.MAX_CHAINS,
            "bases",
            base -> chainId(base.getChainId(), "chain_id"),
            base -> hash(base.getHash(), "hash"));
    var logs = new TreeMap<ChainId, List<LogsDigest>>();
    for (var base : in.getBasesList()) {
      requireAtMost(xts.size(), base.getLogsDigestsList(), "logs_digests");
      if (base.getLogsDigestsCount() > 0) {
        logs.put(
            chainId(base.getChainId(), "chain_id"),
            base.getLogsDigestsList().stream().map(LogsDigest::new).toList());
      }
    }
    return new StartSc(
        instance(in.getSlot(), in.getXtSequenceNumber()),
        new Bundle(xts, byXt(in.getCircMessagesList(), ids), bases, logs, in.getAbortIfLate()),
        Optional.of(InstanceCodec.signature(in.getSignature())).filter(_ -> in.hasSignature()));
  }

  /** Groups a bundle's planned mailbox messages by xT. */
  private static List<List<MailboxMessage>> byXt(List<RollupV1.CIRCMessage> in, List<XtId> xts) {
    var plan = new ArrayList<List<MailboxMessage>>();
    var end = 0;
    for (var xt : xts) {
      var first = end;
      while (end < in.size() && XtCodec.fromWire(in.get(end).getXtId()).equals(xt)) {
        end++;
      }
      var own = in.subList(first, end);
      requireAtMost(MAX_MESSAGES_OF_XT, own, "circ_messages");
      plan.add(own.stream().map(BundleCodec::fromWire).toList());
    }
    require(end == in.size(), "circ_messages", "do not follow the bundle's xTs");
    return plan;
  }

  private static RollupV1.CIRCMessage toWire(XtId xt, MailboxMessage message) {
    var header = message.header();
    return RollupV1.CIRCMessage.newBuilder()
        .setSourceChain(write(header.source()))
        .setDestinationChain(write(header.destination()))
        .addSource(write(header.sender()))
        .addReceiver(write(header.receiver()))
        .setXtId(XtCodec.toWire(xt))
        .setLabelBytes(write(header.label()))
        .addData(write(message.data()))
        .setSessionId(write(header.session()))
        .build();
  }

  private static MailboxMessage fromWire(RollupV1.CIRCMessage in) {
    var header =
        new MailboxHeader(
            chainId(in.getSourceChain(), "source_chain"),
            chainId(in.getDestinationChain(), "destination_chain"),
            address(only(in.getSourceList(), "source"), "source"),
            address(only(in.getReceiverList(), "receiver"), "receiver"),
            hash(in.getSessionId(), "session_id"),
            bytes(in.getLabelBytes()));
    return new MailboxMessage(header, bytes(only(in.getDataList(), "data")));
  }

  private static ByteString only(List<ByteString> values, String field) {
    require(values.size() == 1, field, "has " + values.size() + " items, not one");
    return values.getFirst();
  }
}
