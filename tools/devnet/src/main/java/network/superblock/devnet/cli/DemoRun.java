package network.superblock.devnet.cli;

import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.cli.RefusedException;
import network.superblock.cli.service.ServiceClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.rest.XtApi;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.XtRequest;
import tools.jackson.databind.JsonNode;

/** Sends a demo xT from one user to the network's first two rollups and follows it to its end. */
record DemoRun(URI url, SortedMap<ChainId, URI> rollups, Terminal terminal) {

  /** Asks the network at this address for its rollups. */
  static DemoRun at(URI url, Terminal terminal) {
    var rollups = new TreeMap<ChainId, URI>();
    for (var id : new ServiceClient("console", url).get("/api/v1/network").findValues("chainId")) {
      rollups.put(new ChainId(id.asLong()), url.resolve("/rpc/" + id));
    }
    if (rollups.size() < 2) {
      throw new RefusedException("a demo needs two rollups. Check console.sequencers at " + url);
    }
    return new DemoRun(url, rollups, terminal);
  }

  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final List<String> FACTS =
      List.of("slot", "sequence", "superblock", "l1Transaction", "reason");

  /** Waits for the xT's end, and returns 0 if it ended as the demo expects, else 1. */
  int run(Demo demo, DevKey user) {
    var status = report(demo, user).get("status").asString();
    var asItShould = status.equals(demo.end());
    say(
        asItShould
            ? "the xT ended %s, as expected. See it at %s".formatted(status, url)
            : "the xT is %s, but should have ended %s. Run 'superblock doctor'"
                .formatted(status, demo.end()));
    return asItShould ? 0 : 1;
  }

  /** The last report on the xT. */
  private JsonNode report(Demo demo, DevKey user) {
    try (var api = new XtApi(url)) {
      var demos = new Demos(rollups, new SecureRandom());
      var xt = api.submit(sign(demo, user, demos));
      say(
          "sent %s to rollups %s (A) and %s (B): %s"
              .formatted(demo, chain(0), chain(1), demo.description()));
      say("see %s/api/v1/xts/%s".formatted(url, xt));
      return api.follow(xt, LIMIT, this::tell);
    }
  }

  /** Prints a request to post by other means; nothing is sent. */
  void print(Demo demo, DevKey user) {
    var demos = new Demos(rollups, new SecureRandom());
    terminal.line(XtApi.body(sign(demo, user, demos)).toString());
  }

  private XtRequest sign(Demo demo, DevKey user, Demos demos) {
    return demos.sign(demo, user, chain(0), chain(1));
  }

  private ChainId chain(int index) {
    return List.copyOf(rollups.keySet()).get(index);
  }

  private void tell(JsonNode change) {
    var words = new StringBuilder(change.get("event").asString());
    for (var fact : FACTS) {
      if (change.hasNonNull(fact)) {
        words.append(' ').append(fact).append(' ').append(text(change.get(fact)));
      }
    }
    terminal.say(Instant.parse(change.get("at").asString()), "==> the xT is " + words);
  }

  private static String text(JsonNode value) {
    return value.isContainer() ? value.toString() : value.asString();
  }

  private void say(String text) {
    terminal.say("==> " + text);
  }
}
