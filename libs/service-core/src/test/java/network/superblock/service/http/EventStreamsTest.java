package network.superblock.service.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import network.superblock.service.jsonrpc.FairCalls;
import network.superblock.service.lifecycle.UnavailableException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.util.unit.DataSize;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;
import reactor.util.context.Context;

@Timeout(120)
class EventStreamsTest {

  private static final int MANY = 20_000;

  private final EventStreams streams =
      new EventStreams(new HttpProperties(DataSize.ofMegabytes(1), Duration.ofMillis(50)));
  private final RecentEvents<Long> events = new RecentEvents<>(MANY);
  private final NewEventSignal news = new NewEventSignal();

  @Test
  void losesNothingHoweverFastEventsComeAndHoweverSlowTheClientIs() throws Exception {
    var writer = Thread.ofVirtual().start(() -> LongStream.rangeClosed(1, MANY).forEach(this::add));
    var received =
        streams
            .after(0, events, news)
            .filter(frame -> frame.id() != null)
            .map(ServerSentEvent::data)
            .limitRate(1)
            .take(MANY)
            .collectList()
            .block();
    assertThat(received).isEqualTo(LongStream.rangeClosed(1, MANY).boxed().toList());
    assertThat(writer.join(Duration.ofSeconds(20))).isTrue();
  }

  @Test
  void aSubjectsStreamGetsItsNewEventsWithoutReadingThem() {
    var calm = calm();
    var byParity = calm.bySubject(Mono.just(0L), events, it -> it % 2, it -> it, news);
    var reads = new AtomicInteger();
    EventHistory<Long> odd =
        (id, limit) -> {
          reads.incrementAndGet();
          return events.after(id, limit).filter(it -> it.id() % 2 == 1);
        };
    add(1);

    StepVerifier.create(byParity.after(1L, 0, odd, _ -> false).mapNotNull(ServerSentEvent::data))
        .expectNext(1L)
        .then(() -> reads.set(0))
        .then(() -> LongStream.rangeClosed(2, 5).forEach(this::add))
        .expectNext(3L, 5L)
        .thenCancel()
        .verify();

    assertThat(reads).hasValue(0);
  }

  @Test
  void aRequestThatListensFirstAwaitsANewSubjectWithoutReadingIt() {
    var single = calm().bySubject(Mono.just(0L), events, _ -> 0, it -> it, news);
    EventHistory<Long> unreadable = (_, _) -> Flux.error(new IllegalStateException());
    try (var _ = single.listen();
        var listener = single.listen()) {
      add(1);
      var awaited = listener.await(0, 0, unreadable, true, it -> it == 3).toFuture();
      LongStream.rangeClosed(2, 4).forEach(this::add);

      assertThat(awaited).isCompletedWithValue(List.of(1L, 2L, 3L));
    }
  }

  @Test
  void aRequestReadsTheEventsThatItsListenerMayHaveMissed() {
    var newest = Sinks.<Long>one();
    var single = calm().bySubject(newest.asMono(), events, _ -> 0, it -> it, news);
    try (var early = single.listen()) {
      add(1);
      var awaited = early.await(0, 0, events, true, _ -> true).toFuture();
      newest.tryEmitValue(1L);
      assertThat(awaited).isCompletedWithValue(List.of(1L));

      try (var late = single.listen()) {
        assertThat(late.await(0, 0, events, false, _ -> true).block()).containsExactly(1L);
      }
    }
  }

  @Test
  void aWaitReturnsTheEventsSoFarAfterTenSecondsOrWhenTheServiceStops() {
    var calm = calm();
    var single = calm.bySubject(Mono.just(0L), events, _ -> 0, it -> it, news);
    add(1);
    try (var first = single.listen();
        var second = single.listen()) {
      StepVerifier.withVirtualTime(() -> first.await(0, 0, events, false, _ -> false))
          .expectSubscription()
          .expectNoEvent(Duration.ofSeconds(10))
          .expectNext(List.of(1L))
          .expectComplete()
          .verify(Duration.ofSeconds(30));

      var awaited = second.await(0, 0, events, false, _ -> false).toFuture();
      calm.stop();
      assertThat(awaited).isCompletedWithValue(List.of(1L));
    }
  }

  private static EventStreams calm() {
    return new EventStreams(new HttpProperties(DataSize.ofMegabytes(1), Duration.ofHours(1)));
  }

  @Test
  void aSubjectsStreamEndsAfterAFinalEventUnlessALaterOneIsKnown() {
    var single = streams.bySubject(Mono.just(0L), events, _ -> 0, it -> it, news);
    LongStream.rangeClosed(1, 3).forEach(this::add);

    StepVerifier.create(
            single.after(0, 0, events, it -> it % 2 == 0).mapNotNull(ServerSentEvent::data))
        .expectNext(1L, 2L, 3L)
        .then(() -> add(4))
        .expectNext(4L)
        .expectComplete()
        .verify(Duration.ofSeconds(10));
  }

  @Test
  void greetsAtOnceAndKeepsAnIdleStreamAlive() {
    StepVerifier.create(
            streams.after(0, events, news).map(frame -> String.valueOf(frame.comment())))
        .expectNext("connected", "keep-alive", "keep-alive")
        .thenCancel()
        .verify();
  }

  @Test
  void findsWhatAnotherReplicaRecordedWithoutNews() {
    StepVerifier.create(streams.after(0, events, news).mapNotNull(ServerSentEvent::data))
        .then(() -> events.add(new StreamEvent<>(1, "made", 1L)))
        .expectNext(1L)
        .thenCancel()
        .verify();
  }

  @Test
  void endsWhenTheServiceStops() {
    StepVerifier.create(streams.after(0, events, news).filter(frame -> frame.id() != null))
        .then(() -> add(1))
        .expectNextCount(1)
        .then(streams::stop)
        .verifyComplete();
  }

  @Test
  void failsBeforeItBeganWhenTheHistoryCannotBeRead() {
    EventHistory<Long> away =
        (_, _) -> Flux.error(new UnavailableException("away", new IllegalStateException()));
    StepVerifier.create(streams.after(0, away, news)).verifyError(UnavailableException.class);
  }

  @Test
  void endsQuietlyWhenTheHistoryFailsLater() {
    var calls = new AtomicInteger();
    EventHistory<Long> failing =
        (_, _) ->
            calls.incrementAndGet() == 1
                ? Flux.fromIterable(List.of(new StreamEvent<>(1, "made", 1L)))
                : Flux.error(new IllegalStateException("gone"));
    StepVerifier.create(streams.after(0, failing, news).mapNotNull(ServerSentEvent::data))
        .expectNext(1L)
        .verifyComplete();
  }

  private void add(long id) {
    events.add(new StreamEvent<>(id, "made", id));
    news.signal();
  }

  @Test
  void manyStreamsShareTheirReadsWithinTheirCallersShare() {
    var calm = calm();
    var reads = new AtomicInteger();
    var running = new AtomicInteger();
    var most = new AtomicInteger();
    var allConnected = Sinks.<Void>empty();
    EventHistory<Long> table =
        (id, limit) -> {
          reads.incrementAndGet();
          most.accumulateAndGet(running.incrementAndGet(), Math::max);
          return allConnected
              .asMono()
              .thenMany(events.after(id, limit))
              .doOnComplete(running::decrementAndGet);
        };
    add(1);
    var calls = FairCalls.withShortQueue("test", 4, 4_096, Duration.ofHours(1));
    var queue =
        new ReadQueue() {
          @Override
          public <T> Mono<T> run(Callable<T> read) {
            return calls.run("caller", read);
          }
        };

    var firstEvents =
        Flux.range(0, 1_050)
            .flatMap(
                _ ->
                    calm.after(0, calm.shared("all", table), news)
                        .mapNotNull(ServerSentEvent::data)
                        .next(),
                1_050)
            .count()
            .contextWrite(Context.of(ReadQueue.class, queue))
            .toFuture();
    allConnected.tryEmitEmpty();

    assertThat(firstEvents.join()).isEqualTo(1_050);
    assertThat(most).hasValueLessThanOrEqualTo(2);
    assertThat(reads).hasValueLessThanOrEqualTo(3);
  }
}
