package network.superblock.sequencer;

import static network.superblock.sequencer.TestRollup.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import network.superblock.blockstore.domain.validation.BlockValidation;
import network.superblock.blockstore.domain.validation.BlockValidity;
import network.superblock.blockstore.domain.validation.ExpectedBlock;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.contracts.MailboxContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.AccessListEntry;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.codec.Decoding;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.sequencer.building.BlockBuilder;
import network.superblock.sequencer.domain.client.BuiltBlock;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.Leg;
import network.superblock.sequencer.domain.client.TopXt;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** The worst blocks that geth builds at its gas limit can be read, sent and accepted. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("acceptance")
class WorstBlocksIT {

  private static final Wei FEE_CAP = Wei.of(10_000_000_000L);
  private static final Wei TIP = Wei.of(1_000_000);

  /** This code emits 33,000 empty logs. */
  private static final String EMPTY_LOGS = "6180e85b5f5fa0600190038060035700";

  /** This code emits 14 logs of 128 KiB. */
  private static final String LONG_LOGS = "620200005fa0".repeat(14);

  @AutoClose private final TestRollup rollup = TestRollup.onGeth(71_070);
  private final BlockBuilder builder =
      rollup.builder((_, method, arguments) -> method.invoke(rollup.client(), arguments));

  @Test
  void logs() {
    var block = mine(creations(4, EMPTY_LOGS, 14_000_000));

    assertThat(rollup.client().head().gasUsed()).isGreaterThan(132_000 * 375);
    assertThat(block.evidence().receipts()).isEmpty();
  }

  @Test
  void bytesOfLogs() {
    var block = mine(creations(4, LONG_LOGS, 15_000_000));

    assertThat(block.size()).isLessThan(10_000);
  }

  @Test
  void transfers() {
    mine(Collections.nCopies(2_857, call(Bytes.EMPTY, List.of(), 21_000)));
  }

  @Test
  void zeroesOfCalldata() {
    var zeroes = Bytes.of(new byte[128_000]);

    assertThat(mine(Collections.nCopies(46, call(zeroes, List.of(), 1_301_000))).size())
        .isGreaterThan(5_800_000);
  }

  /** The floor of EIP-7623 pays for the access list too, and nothing here can be compressed. */
  @Test
  void randomCalldataAndAccessLists() {
    var random = new Random(1);
    var drafts = new ArrayList<Draft>();
    for (var i = 0; i < 16; i++) {
      var keys = IntStream.range(0, 1_100).mapToObj(_ -> new Hash32(noise(random, 32))).toList();
      var list = List.of(new AccessListEntry(BOB.address(), keys));
      drafts.add(call(noise(random, 90_000), list, 3_621_000));
    }

    assertThat(mine(drafts).size()).isGreaterThan(2_000_000);
  }

  /** Anybody can set the bits that a call of {@code begin} would set. */
  @Test
  void aBloomFilterThatSuggestsATop() {
    var code = new StringBuilder("7f" + MailboxEvent.BEGUN.bytes().toHex() + "5f5fa1");
    for (var topic = 0; topic < 6_000; topic++) {
      code.append("61%04x5f5fa1".formatted(topic));
    }

    var block = mine(creations(1, code.toString(), 8_000_000));

    assertThat(block.evidence().mailboxSlots()).hasSize(1);
    assertThat(block.evidence().receipts()).isEmpty();
  }

  @Test
  void logsBehindATop() {
    var xt = PingPongXts.next(rollup);
    var instance = new InstanceId(new Slot(1), new SequenceNumber(0));
    var inbox = List.of(PingPongXts.pongTo(xt, rollup));
    var top = List.of(new TopXt(Leg.of(instance, rollup.chain(), xt), inbox));
    sign(creations(1, EMPTY_LOGS, 14_000_000)).forEach(rollup.client()::submit);
    var parent = head();
    var command =
        new ClientCommand.Build(next(), top, new ClientCommand.Pool.Mempool(new TreeSet<>()));

    // A mempool takes some milliseconds to sort what it was given.
    var built =
        await()
            .atMost(TestNetwork.TIMEOUT)
            .until(
                () -> ((CommandResponse.Built) builder.run(command)).block(),
                it -> !it.evidence().laterReceipts().isEmpty());

    var bundle = new Bundle(List.of(xt), List.of(PingPongXts.planOf(xt, rollup)), new TreeMap<>());
    var block = accepted(parent, built, new TreeMap<>(Map.of(instance, bundle)));
    assertThat(block.evidence().receipts()).hasSize(3);
    assertThat(block.size()).isLessThan(20_000);
    assertThat(builder.run(new ClientCommand.Adopt(block)))
        .isInstanceOf(CommandResponse.HeadIs.class);
  }

  /** The admin's reset is an ordinary transaction, and the verdict must see it all the same. */
  @Test
  void aResetOfTheRootsBeforeManyLogs() {
    var parent = head();
    var peer = new ChainId(5);
    var reset = rollup.leg(TestRollup.DEPLOYER, rollup.mailbox(), MailboxContract.resetRoots(peer));
    var transactions = new ArrayList<>(List.of(reset.raw()));
    transactions.addAll(sign(creations(1, EMPTY_LOGS, 14_000_000)));
    var payload = ((BuildResult.Built) rollup.client().build(next(), transactions)).payload();
    assertThat(rollup.client().adopt(payload)).isEqualTo(new PayloadStatus.Valid());

    var read =
        (CommandResponse.BlockRead)
            builder.run(new ClientCommand.ReadBlock(payload.header().number()));
    var block = accepted(parent, read.block(), new TreeMap<>());

    assertThat(block.evidence().receipts()).hasSize(1);
    var expected =
        new ExpectedBlock(rollup.chain(), parent, new TreeMap<>(), read.block().timestamp());
    var valid =
        (BlockValidity.Valid)
            new BlockValidation(rollup.mailbox(), TestNetwork.SCHEDULE).check(expected, block);
    assertThat(valid.pairs().reset()).containsExactly(peer);
  }

  /** Adopts a block of these transactions, and returns it as it is sent after an outage. */
  private L2Block mine(List<Draft> drafts) {
    var parent = head();
    var built = rollup.client().build(next(), sign(drafts));
    assertThat(built).isInstanceOf(BuildResult.Built.class);
    var payload = ((BuildResult.Built) built).payload();
    assertThat(rollup.client().adopt(payload)).isEqualTo(new PayloadStatus.Valid());
    assertThat(payload.header().gasUsed()).isGreaterThan(drafts.size() > 1 ? 50_000_000 : 0);

    var read = builder.run(new ClientCommand.ReadBlock(payload.header().number()));

    assertThat(read).isInstanceOf(CommandResponse.BlockRead.class);
    return accepted(parent, ((CommandResponse.BlockRead) read).block(), new TreeMap<>());
  }

  private L2Block accepted(ChainHead parent, BuiltBlock built, SortedMap<InstanceId, Bundle> xts) {
    var expected = new ExpectedBlock(rollup.chain(), parent, xts, built.timestamp());
    var block =
        new L2Block(
            TestNetwork.SCHEDULE.slotAt(built.timestamp()),
            rollup.chain(),
            built.ref().number(),
            built.ref().hash(),
            built.parentHash(),
            expected.xts().stream().map(XtRequest::id).toList(),
            built.rlp(),
            built.requests(),
            built.evidence());
    var sender = new Sender.Sequencer(rollup.chain());
    var record = MessageCodec.encode(sender, block);
    assertThat(record.size()).isLessThan(Topic.BLOCK.maxMessageBytes());
    assertThat(MessageCodec.decode(record).equals(new Decoding.Decoded(sender, block))).isTrue();
    assertThat(new BlockValidation(rollup.mailbox(), TestNetwork.SCHEDULE).check(expected, block))
        .isInstanceOf(BlockValidity.Valid.class);
    return block;
  }

  private ChainHead head() {
    var head = rollup.client().head();
    return new ChainHead(head.number(), head.hash(), head.timestamp(), MailboxRoots.EMPTY);
  }

  private BlockAttributes next() {
    var head = head();
    return BlockAttributes.after(head.ref(), head.timestamp().plusSeconds(1), BOB.address());
  }

  /** A transaction that still lacks its nonce. */
  private record Draft(Optional<Address> to, Bytes data, List<AccessListEntry> list, long gas) {}

  private static Draft call(Bytes data, List<AccessListEntry> list, long gas) {
    return new Draft(Optional.of(BOB.address()), data, list, gas);
  }

  private static List<Draft> creations(int count, String code, long gas) {
    return Collections.nCopies(
        count, new Draft(Optional.empty(), Bytes.fromHex(code), List.of(), gas));
  }

  private List<Bytes> sign(List<Draft> drafts) {
    var mined = rollup.client().read("eth_getTransactionCount", BOB.address().toString(), "latest");
    var signed = new ArrayList<Bytes>();
    for (var draft : drafts) {
      var body =
          new Transaction(
              Transaction.Type.DYNAMIC_FEE,
              Hex.quantity(mined) + signed.size(),
              draft.gas(),
              FEE_CAP,
              TIP,
              draft.to(),
              Wei.ZERO,
              draft.data(),
              draft.list());
      signed.add(SignedTransaction.sign(body, BOB, rollup.chain()).raw());
    }
    return signed;
  }

  private static Bytes noise(Random random, int size) {
    var bytes = new byte[size];
    random.nextBytes(bytes);
    return Bytes.of(bytes);
  }
}
