package network.superblock.blockstore.domain.validation;

import static network.superblock.blockstore.domain.validation.BlockScenario.*;
import static network.superblock.protocol.block.BlockFault.*;
import static network.superblock.protocol.block.Receipts.begun;
import static network.superblock.protocol.block.SyntheticBlock.*;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.blockstore.domain.validation.BlockValidity.Invalid;
import network.superblock.blockstore.domain.validation.BlockValidity.Valid;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Vectors;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.block.Receipts;
import network.superblock.protocol.block.SyntheticBlock;
import network.superblock.protocol.mailbox.MailboxAccess.Consumed;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.mailbox.MailboxHashChain;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules on a block, one by one: a sequencer that lies consistently is caught by each. */
class BlockValidationTest {

  @Test
  void acceptsTheBlockWithItsMessages() {
    var scenario = new BlockScenario();
    assertThat(scenario.check()).isEqualTo(scenario.valid());
  }

  @Test
  void acceptsABlockWithoutXts() {
    var parent = new BlockScenario().parent;
    var block = new SyntheticBlock(parent).local("local").seal();
    var expected =
        new ExpectedBlock(
            CHAIN, parent, Collections.emptySortedMap(), parent.timestamp().plusSeconds(1));
    assertThat(BlockScenario.check(expected, block))
        .isInstanceOfSatisfying(
            Valid.class,
            valid -> {
              assertThat(valid.head().mailbox()).isEqualTo(MailboxRoots.EMPTY);
              assertThat(valid.digests()).isEmpty();
            });
  }

  /** An OP Stack rollup's block begins with deposits, whatever else it holds. */
  @Test
  void acceptsTheTopBehindDeposits() {
    var scenario = new BlockScenario();
    scenario.block.transactions.addFirst(Bytes.fromHex("7e01"));
    scenario.block.receipts.addFirst(Receipts.success());
    assertThat(scenario.check()).isEqualTo(scenario.valid());
  }

  /** Anyone can send such a call, and it does nothing. */
  @Test
  void acceptsAFailedCallOfTheMailbox() {
    var scenario = new BlockScenario();
    scenario.block.add(transaction("begin of another block"), Receipts.failure());
    assertThat(scenario.check()).isInstanceOf(Valid.class);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource
  void refuses(BlockFault fault, String what, Consumer<BlockScenario> corrupt) {
    var scenario = new BlockScenario();
    corrupt.accept(scenario);
    assertThat(scenario.check())
        .isInstanceOfSatisfying(
            Invalid.class,
            invalid -> {
              assertThat(invalid.fault()).as(invalid.detail()).isEqualTo(fault);
              assertThat(invalid.detail()).isNotBlank();
            });
  }

  static Stream<Arguments> refuses() {
    return Stream.of(header(), top(), messages(), proofs()).flatMap(s -> s);
  }

  private static Stream<Arguments> header() {
    return Stream.of(
        corrupted(WRONG_NUMBER, "a number ahead", s -> s.block.number = new BlockNumber(42)),
        corrupted(WRONG_PARENT, "a fork", s -> s.block.parentHash = Vectors.hash("fork")),
        corrupted(
            WRONG_TIMESTAMP, "its parent's time", s -> s.block.timestamp = s.parent.timestamp()),
        corrupted(
            FROM_THE_FUTURE,
            "a second too early",
            s -> s.block.timestamp = s.expected().latest().plusSeconds(1)),
        corrupted(WRONG_SLOT, "a later slot", s -> s.block.slot = s.block.slot.next()),
        corrupted(NOT_DECIDED, "an aborted xT", s -> s.block.includedXts.add(xt(PEER, "x").id())),
        corrupted(MISSING_XT, "an xT not named", s -> s.block.includedXts.removeLast()),
        corrupted(
            MISSING_XT,
            "xTs named in another order",
            s -> s.block.includedXts.add(s.block.includedXts.removeFirst())),
        corrupted(MALFORMED_RECEIPTS, "a receipt too few", s -> s.block.receipts.removeLast()),
        corrupted(
            MALFORMED_RECEIPTS,
            "a receipt that is none",
            s -> s.block.receipts.set(LOCAL, Bytes.fromHex("02c0"))));
  }

  private static Stream<Arguments> top() {
    return Stream.of(
        corrupted(MISSING_XT, "a committed leg is left out", s -> s.reorder(0, 1, 2, 5, 6, 7)),
        corrupted(MISSING_XT, "half a leg", s -> s.reorder(0, 1, 2, 3, 5, 6, 7)),
        corrupted(
            MISSING_XT, "a leg's transactions swapped", s -> s.reorder(0, 1, 2, 4, 3, 5, 6, 7)),
        corrupted(MISSING_XT, "xTs in another order", s -> s.reorder(2, 3, 4, 0, 1, 5, 6, 7)),
        corrupted(MISSING_XT, "a leg without begin", s -> s.reorder(1, 2, 3, 4, 5, 6, 7)),
        corrupted(
            MISSING_XT, "behind the pool's transactions", s -> s.reorder(6, 0, 1, 2, 3, 4, 5)),
        corrupted(MISSING_XT, "a local one inside", s -> s.reorder(0, 1, 2, 3, 6, 4, 5, 7)),
        corrupted(MISSING_XT, "cut off", s -> s.reorder(0, 1, 2)),
        corrupted(
            MISSING_XT, "begin fails", s -> s.block.receipts.set(SECOND_BEGIN, Receipts.failure())),
        corrupted(
            FAILED_XT_TRANSACTION,
            "the second fails",
            s -> s.block.receipts.set(SECOND_XT, Receipts.failure())),
        corrupted(
            STRAY_XT_TRANSACTION,
            "a leg twice",
            s -> s.block.transactions.set(FAILED_LOCAL, transaction("first"))),
        corrupted(STRAY_COORDINATOR_CALL, "no end", s -> s.reorder(0, 1, 2, 3, 4, 6, 7)),
        corrupted(STRAY_COORDINATOR_CALL, "two ends", s -> s.block.ended()),
        logs(STRAY_COORDINATOR_CALL, "a begin behind the top", LOCAL, begun(xt(PEER, "x"))),
        logs(STRAY_COORDINATOR_CALL, "a leg that ends", FIRST_XT, Receipts.ended()));
  }

  private static Stream<Arguments> messages() {
    var fromStranger = new Consumed(message(new ChainId(5), CHAIN, "X", "x"));
    var toAnother = new Written(message(CHAIN, THIRD, "X", "x"));
    var toItself = new Written(message(CHAIN, CHAIN, "X", "x"));
    var unreadable =
        new ContractLog(
            MAILBOX,
            List.of(MailboxEvent.WRITTEN, Vectors.hash("key"), AbiWord.of(PEER), AbiWord.of(5)),
            Bytes.EMPTY);
    return Stream.of(
        logs(STRAY_MESSAGE, "a local write", LOCAL, Receipts.of(new Written(OUT))),
        logs(STRAY_MESSAGE, "a local read", LOCAL, Receipts.of(new Consumed(IN))),
        logs(STRAY_MESSAGE, "from a stranger", FIRST_XT, Receipts.of(fromStranger)),
        logs(STRAY_MESSAGE, "to another xT's chain", FIRST_XT, Receipts.of(toAnother)),
        logs(STRAY_MESSAGE, "to itself", FIRST_XT, Receipts.of(toItself)),
        logs(STRAY_MESSAGE, "a log that the contract does not write", FIRST_XT, unreadable));
  }

  private static Stream<Arguments> proofs() {
    return Stream.of(
        corrupted(WRONG_PROOFS, "a pair not proven", s -> s.block.provenPeers.removeLast()),
        corrupted(WRONG_PROOFS, "a pair too many", s -> s.block.provenPeers.add(new ChainId(5))),
        corrupted(
            INVALID_PROOF,
            "no mailbox there",
            s -> s.block.mailboxContract = s.block.provenContract = at(9)),
        corrupted(INVALID_PROOF, "another account", s -> s.block.provenContract = at(100)),
        corrupted(
            WRONG_MAILBOX,
            "a message that no contract wrote",
            s ->
                s.block.mailbox.merge(
                    PEER,
                    PairRoots.NONE,
                    (old, _) ->
                        new PairRoots(
                            old.inbox(), MailboxHashChain.append(old.outbox(), FURTHER)))),
        corrupted(
            WRONG_MAILBOX,
            "a begin without its partner",
            s -> s.block.receipts.set(SECOND_BEGIN, Receipts.success(begun(s.second, PEER)))),
        corrupted(
            WRONG_MAILBOX,
            "a begin that also changes a stranger's roots",
            s ->
                s.block.receipts.set(
                    SECOND_BEGIN, Receipts.success(begun(s.second, THIRD, new ChainId(5))))),
        corrupted(WRONG_MAILBOX, "a root gone", s -> s.block.mailbox.remove(PEER)),
        logs(WRONG_MAILBOX, "a log without its fold", SECOND_XT, Receipts.of(new Written(TWICE))));
  }

  private static final MailboxMessage TWICE = message(CHAIN, THIRD, "X", "x");

  private static Arguments logs(BlockFault fault, String what, int position, ContractLog... logs) {
    return corrupted(fault, what, s -> s.block.receipts.set(position, Receipts.success(logs)));
  }

  private static Arguments corrupted(
      BlockFault fault, String what, Consumer<BlockScenario> corrupt) {
    return arguments(fault, what, corrupt);
  }

  private static Address at(int number) {
    return new Address(Vectors.value(number, 20));
  }
}
