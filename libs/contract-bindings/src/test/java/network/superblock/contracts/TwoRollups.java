package network.superblock.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.superblock.contracts.MailboxView.MissingRead;
import network.superblock.contracts.TestChain.Outcome;
import network.superblock.contracts.TestChain.Sending;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.MailboxMessage;

/**
 * Two rollups with the same contracts, and what their sequencers do: each builds a block of the xT,
 * again with every message that its leg missed.
 */
final class TwoRollups {

  /** One chain's part of a cross-rollup transaction. */
  record Leg(TestChain chain, Address from, Address to, Bytes input) {}

  private static final int MANY_ROUNDS = 50;

  private final Address coordinator;
  private final RollupDeployment contracts;
  private int xts;

  /** The owner gets the supply on A. Each token is the other's peer, and may mint all of it. */
  TwoRollups(TestChain a, TestChain b, BigInteger supply) {
    coordinator = account(a, b);
    contracts = RollupDeployment.by(account(a, b));
    deploy(a, supply);
    deploy(b, BigInteger.ZERO);
    var token = contracts.token();
    a.send(contracts.owner(), token, TokenContract.setPeer(b.id(), token, supply, supply));
    b.send(contracts.owner(), token, TokenContract.setPeer(a.id(), token, supply, supply));
  }

  private void deploy(TestChain chain, BigInteger supply) {
    var owner = contracts.owner();
    contracts.steps(coordinator, supply).forEach(step -> chain.run(owner, step));
    for (var shared : SharedContract.of(contracts.mailbox())) {
      if (!chain.hasCode(shared.address())) {
        assertThat(chain.gasUsedBy(owner, shared.deployer(), shared.deployment()))
            .as(shared.name())
            .isLessThan(shared.gas());
      }
    }
    chain.send(
        owner,
        BridgeContract.address(contracts.mailbox()),
        BridgeContract.setUnlimitedByDefault(true));
  }

  /** A new account, with the same address on both chains. */
  static Address account(TestChain a, TestChain b) {
    return b.funded(a.newAccount());
  }

  RollupDeployment contracts() {
    return contracts;
  }

  /** Both legs, each in a block of its chain. */
  void execute(Leg one, Leg other) {
    var xt = new XtId(AbiWord.of(++xts));
    var inboxOfOne = new ArrayList<MailboxMessage>();
    var inboxOfOther = new ArrayList<MailboxMessage>();
    var oneRan = false;
    var otherRan = false;
    for (var round = 0; round < MANY_ROUNDS; round++) {
      if (!oneRan) {
        oneRan = run(xt, one, inboxOfOne, inboxOfOther);
      }
      if (!otherRan) {
        otherRan = run(xt, other, inboxOfOther, inboxOfOne);
      }
      if (oneRan && otherRan) {
        return;
      }
    }
    throw new AssertionError("the legs wait for each other for ever");
  }

  /** Whether the leg ran through; if it did not, its block is taken back. */
  private boolean run(
      XtId xt, Leg leg, List<MailboxMessage> inbox, Collection<MailboxMessage> peersInbox) {
    var chain = leg.chain();
    var mailbox = new MailboxView(chain.id(), contracts.mailbox());
    var before = chain.snapshot();
    var outcome = block(xt, inbox, leg).getFirst();
    Stream<MailboxMessage> writes;
    if (outcome.failed()) {
      chain.revertTo(before);
      writes =
          mailbox
              .missingReadIn(outcome.output())
              .map(MissingRead::writesBefore)
              .orElseThrow(() -> new AssertionError(outcome.refusal()))
              .stream();
    } else {
      writes =
          mailbox.accessesOf(outcome.logs()).stream()
              .flatMap(access ->
                  access instanceof Written(var message) ? Stream.of(message) : Stream.empty());
    }
    writes.filter(message -> !peersInbox.contains(message)).forEach(peersInbox::add);
    return !outcome.failed();
  }

  private List<Outcome> block(XtId xt, List<MailboxMessage> messages, Leg... legs) {
    var chain = legs[0].chain();
    var mailbox = contracts.mailbox();
    var block = new ArrayList<Sending>();
    // It names no partner, so the roots show only the messages.
    var begin = MailboxContract.begin(chain.nextBlock(), xt, Set.of(), messages);
    block.add(new Sending(coordinator, mailbox, begin));
    for (var leg : legs) {
      block.add(new Sending(leg.from(), leg.to(), leg.input()));
    }
    block.add(new Sending(coordinator, mailbox, MailboxContract.end()));
    return chain.block(block).subList(1, 1 + legs.length);
  }
}
