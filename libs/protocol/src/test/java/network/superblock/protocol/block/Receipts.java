package network.superblock.protocol.block;

import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.block.Receipt;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxAccess.Consumed;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.mailbox.MailboxKey;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.XtRequest;

/** Receipts of EIP-1559 transactions, and the logs of a mailbox as its contract encodes them. */
public final class Receipts {

  private static final int TYPE = 2;

  private Receipts() {}

  public static Bytes success(ContractLog... logs) {
    return receipt(true, List.of(logs));
  }

  public static Bytes failure() {
    return receipt(false, List.of());
  }

  public static ContractLog begun(XtRequest xt) {
    return MailboxEvent.Begun.of(xt, SyntheticBlock.CHAIN).toLog(SyntheticBlock.MAILBOX);
  }

  public static ContractLog begun(XtRequest xt, ChainId... partners) {
    return new MailboxEvent.Begun(xt.id(), new TreeSet<>(List.of(partners)))
        .toLog(SyntheticBlock.MAILBOX);
  }

  public static ContractLog reset(ChainId peer) {
    return new ContractLog(
        SyntheticBlock.MAILBOX,
        List.of(MailboxLayout.ROOTS_RESET, AbiWord.of(peer)),
        AbiWord.of(1).bytes());
  }

  public static ContractLog ended() {
    return new ContractLog(SyntheticBlock.MAILBOX, List.of(MailboxEvent.ENDED), Bytes.EMPTY);
  }

  public static ContractLog of(MailboxAccess access) {
    var header = access.message().header();
    return switch (access) {
      case Written(var message) ->
          message(
              MailboxEvent.WRITTEN,
              message,
              header.destination(),
              header.sender(),
              header.receiver());
      case Consumed(var message) ->
          message(
              MailboxEvent.CONSUMED, message, header.source(), header.receiver(), header.sender());
    };
  }

  private static ContractLog message(
      Hash32 topic, MailboxMessage message, ChainId peer, Address here, Address there) {
    var header = message.header();
    var label = dynamic(header.label());
    var data =
        AbiWord.of(there)
            .bytes()
            .concat(header.session().bytes())
            .concat(AbiWord.of(4 * AbiWord.SIZE).bytes())
            .concat(AbiWord.of(4 * AbiWord.SIZE + label.size()).bytes())
            .concat(label)
            .concat(dynamic(message.data()));
    var key = MailboxKey.of(header).hash();
    return new ContractLog(
        SyntheticBlock.MAILBOX, List.of(topic, key, AbiWord.of(peer), AbiWord.of(here)), data);
  }

  private static Bytes dynamic(Bytes value) {
    var padded = Arrays.copyOf(value.toArray(), (value.size() + 31) / 32 * 32);
    return AbiWord.of(value.size()).bytes().concat(Bytes.of(padded));
  }

  private static Bytes receipt(boolean succeeded, List<ContractLog> logs) {
    var bloom = Bytes.of(new byte[256]);
    return new Receipt(TYPE, succeeded, 21_000, bloom, logs, List.of()).encoded();
  }
}
