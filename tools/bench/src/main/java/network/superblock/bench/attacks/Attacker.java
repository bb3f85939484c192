package network.superblock.bench.attacks;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import org.jspecify.annotations.Nullable;

/** Runs one {@link Attack} once, with wallets and API keys that are new to the network. */
final class Attacker {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int XTS_DESCRIBED = 60;

  /** An attacking wallet. A thread must hold its semaphore to use it. */
  private static final class Wallet {
    final Semaphore permit = new Semaphore(1);
    final SigningKey key;
    final SuperblockClient caller;
    long nonce;
    Optional<XtId> open = Optional.empty();

    Wallet(SigningKey key, SuperblockClient caller) {
      this.key = key;
      this.caller = caller;
    }
  }

  private final Attack attack;
  private final Griefer griefer;
  private final SuperblockClient console;
  private final List<Wallet> wallets = new ArrayList<>();
  private final Queue<XtId> admitted = new ConcurrentLinkedQueue<>();
  private final Map<String, Integer> refusals = new ConcurrentSkipListMap<>();

  Attacker(Attack attack, Griefer griefer, SuperblockClient console, FreshKeys keys) {
    this.attack = attack;
    this.griefer = griefer;
    this.console = console;
    var callers =
        Stream.generate(() -> console.withApiKey(UUID.randomUUID().toString()))
            .limit(attack.callers())
            .toList();
    for (var i = 0; i < attack.wallets(); i++) {
      var key = attack.isFunded() ? keys.next() : FreshKeys.unfunded();
      wallets.add(new Wallet(key, callers.get(i % callers.size())));
    }
  }

  /** Builds each attacker wallet's reputation with the queue by sending xTs that pay for gas. */
  void earnReputation() {
    for (var left = attack.reputation(); left > 0; left -= Griefer.MAX_EARNED) {
      var gas = Math.min(left, Griefer.MAX_EARNED);
      var deadline = Instant.now().plus(TIMEOUT);
      var sent = new ArrayList<XtId>();
      for (var wallet : wallets) {
        sent.add(wallet.caller.submit(griefer.earning(wallet.key, wallet.nonce++, gas, deadline)));
      }
      sent.forEach(xt -> console.waitFor(xt, StatusName.COMMITTED, TIMEOUT));
    }
  }

  /** Sends xTs round-robin until {@code end}, skipping wallets whose last xT is pending. */
  void run(Instant end) throws InterruptedException, ExecutionException {
    var submissions = new ArrayList<Future<?>>();
    try (var senders = Executors.newVirtualThreadPerTaskExecutor()) {
      for (var at = Instant.now(); at.isBefore(end); at = at.plus(attack.pause())) {
        Thread.sleep(Duration.between(Instant.now(), at));
        var submission = submissions.size();
        submissions.add(senders.submit(() -> sendIfIdle(submission, end)));
      }
    }
    for (var submission : submissions) {
      submission.get();
    }
  }

  private void sendIfIdle(int submission, Instant end) {
    var wallet = wallets.get(submission % wallets.size());
    if (!wallet.permit.tryAcquire()) {
      return;
    }
    try {
      wallet.open.ifPresent(xt -> clearIfFinished(wallet, xt));
      if (wallet.open.isEmpty()) {
        var xt = send(wallet, submission, end);
        wallet.open = Optional.of(xt);
        admitted.add(xt);
      }
    } catch (ApiException e) {
      var name =
          e instanceof ApiException.Refused refused
              ? refused.problem().name() + describe(refused.problem().reason())
              : "no response";
      refusals.merge(name, 1, Integer::sum);
    } finally {
      wallet.permit.release();
    }
  }

  private void clearIfFinished(Wallet wallet, XtId xt) {
    var status = console.xts().get(xt).status();
    if (status.wasCommitted()) {
      wallet.nonce++;
    }
    if (status.wasCommitted() || status.hasEnded()) {
      wallet.open = Optional.empty();
    }
  }

  /** Submits the xT without retries, because an attacker does not back off. */
  private XtId send(Wallet wallet, int submission, Instant end) {
    if (attack == Attack.SLOW_ORDERS) {
      var response = wallet.caller.relayer().relay(griefer.order(wallet.key, wallet.nonce, end));
      return Objects.requireNonNull(response.getBody()).xtId();
    }
    var xt = griefer.xt(attack, wallet.key, wallet.nonce, submission, end);
    wallet.caller.xts().submit(XtSubmission.of(xt));
    return xt.id();
  }

  /** Summarizes what became of the attacker's xTs, to tell a weak attack from a good defence. */
  String describeXts() {
    var events = new TreeMap<String, Integer>();
    var described = admitted.stream().distinct().limit(XTS_DESCRIBED).toList();
    for (var xt : described) {
      for (var event : Objects.requireNonNull(console.xts().get(xt).timeline())) {
        events.merge(event.event() + describe(event.reason()), 1, Integer::sum);
      }
    }
    return "%d bad xTs admitted, refusals %s; events of the first %d: %s"
        .formatted(admitted.size(), refusals, described.size(), events);
  }

  private static String describe(@Nullable XtReason reason) {
    return reason == null
        ? ""
        : " " + Objects.<Object>requireNonNullElse(reason.cause(), reason.kind());
  }
}
