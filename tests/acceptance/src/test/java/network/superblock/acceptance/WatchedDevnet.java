package network.superblock.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.acceptance.Spans.TracedSpan;
import network.superblock.contracts.PublisherRole;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.Rollup;

/** A network in this JVM whose logs and spans are collected from its start. */
final class WatchedDevnet extends TestDevnet {

  static final String API_KEY = "sbk_a-key-that-must-stay-out-of-every-log";

  private final LogWatch logs;
  private final Spans spans;

  private WatchedDevnet(Path data, LogWatch logs, Spans spans) {
    super(options(data).traces(spans.endpoint()));
    this.logs = logs;
    this.spans = spans;
  }

  public static WatchedDevnet start(Path data) {
    return new WatchedDevnet(data, LogWatch.over(secrets()), Spans.listen());
  }

  /** Everything that only its owner may know. */
  private static List<String> secrets() {
    var keys = new ArrayList<>(List.of(Accounts.owner(), Accounts.l1Publisher()));
    keys.addAll(Accounts.relayerKeys());
    for (var role : PublisherRole.values()) {
      keys.add(Accounts.keyOf(role));
    }
    for (var user = 0; user < Accounts.USERS; user++) {
      keys.add(Accounts.user(user));
    }
    for (var rollup : List.of(Rollup.number(0), Rollup.number(1))) {
      keys.add(rollup.sequencer());
      keys.add(rollup.coordinator());
    }
    return Stream.concat(keys.stream().map(DevKey::privateKey), Stream.of(API_KEY)).toList();
  }

  LogWatch logs() {
    return logs;
  }

  /** What the services have told of a trace. */
  List<TracedSpan> spansOf(String trace) {
    return spans.of(trace);
  }

  @Override
  public void close() {
    super.close();
    spans.close();
    logs.stop();
    assertThat(logs.leaks()).as("the loggers that have written a secret").isEmpty();
  }
}
