package network.superblock.blockstore;

import static network.superblock.blockstore.TestStore.A;
import static network.superblock.blockstore.TestStore.B;
import static network.superblock.blockstore.TestStore.PARTNER;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import network.superblock.blockstore.postgres.BlockArchive;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A store that goes away between a vote and its decision, and two that alternate. */
@Timeout(300)
@Tag("acceptance")
class RestartIT {

  private final TestStore store = TestStore.shared();
  private final TestRollup a = store.rollup(A);
  private final TestRollup b = store.rollup(B);
  private final TestRollup partner = store.rollup(PARTNER);
  private final TestPublisher publisher = store.publisher;
  private final VerdictReader verdicts = store.verdicts;

  @BeforeEach
  void open() {
    publisher.open();
  }

  @Test
  void goesOnWithVotesAndWithBlocksThatWait() {
    var xt = TestRollup.xt("over a restart " + publisher.slot(), a, partner);
    var instance = publisher.start(xt);
    var candidate = a.next().holding(xt).ended().seal();
    store.vote(instance, 1, candidate);
    assertThat(verdicts.on(candidate)).isInstanceOf(CandidateAccepted.class);
    var waiting = a.adopt(a.next().holding(xt).ended().local("waits"));
    store.submit(waiting);
    var other = b.moveOn("read after the one that waits");
    store.submit(other);
    assertThat(verdicts.on(other)).isInstanceOf(Accepted.class);
    store.stop();
    publisher.commit(instance, xt);
    var meanwhile = b.moveOn("meanwhile");
    store.submit(meanwhile);
    store.start();
    assertThat(verdicts.on(meanwhile)).isInstanceOf(Accepted.class);
    assertThat(verdicts.on(waiting)).isInstanceOf(Accepted.class);
  }

  @Test
  void isReadyOnlyWhenItHasValidatedTheBlocksThatItMissed() {
    store.stop();
    var missed = Stream.generate(() -> a.moveOn("missed")).limit(40).toList();
    missed.forEach(store::submit);

    store.start();

    assertThat(store.bean(BlockArchive.class).find(A, missed.getLast().hash())).isPresent();
  }

  @Test
  void anotherReplicaTakesOver() {
    try (var second = TestStore.atWork(store.replica("b").start())) {
      var shared = a.moveOn("two replicas");
      store.submit(shared);
      assertThat(verdicts.on(shared)).isInstanceOf(Accepted.class);
      store.stop();
      var next = a.moveOn("the other one");
      store.submit(next);
      assertThat(verdicts.on(next)).isInstanceOf(Accepted.class);
      assertThat(second.isActive()).isTrue();
    }
    store.start();
  }
}
