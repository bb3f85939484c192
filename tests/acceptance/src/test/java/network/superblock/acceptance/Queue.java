package network.superblock.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import network.superblock.devnet.rest.RestClient;
import network.superblock.devnet.rest.RestClient.Answer;
import network.superblock.devnet.rest.XtApi;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import tools.jackson.databind.JsonNode;

/** The queue's REST, as a user calls it. */
public final class Queue implements AutoCloseable {

  private static final String XTS = "/api/v1/xts";

  private final URI service;
  private final RestClient rest;

  Queue(URI service) {
    this.service = service;
    this.rest = new RestClient(service);
  }

  public Answer post(XtRequest xt) {
    return rest.post(XTS, XtApi.body(xt));
  }

  /** Asks what would become of it. */
  public Answer simulate(XtRequest xt) {
    return rest.post(XTS + "/simulate", XtApi.body(xt));
  }

  public XtId submit(XtRequest xt) {
    return accepted(xt, post(xt));
  }

  /** The queue reads the registry by itself, so it may be the last to learn of a new rollup. */
  public XtId submitOnceItsRollupsAreKnown(XtRequest xt) {
    return accepted(
        xt, Await.within(TestDevnet.LIMIT).until(() -> post(xt), it -> it.status() != 422));
  }

  private static XtId accepted(XtRequest xt, Answer answer) {
    assertThat(answer.status()).as("answer %s", answer.body()).isEqualTo(202);
    assertThat(answer.body().get("status").asString()).isEqualTo("QUEUED");
    assertThat(answer.body().get("xtId").asString()).isEqualTo(xt.id().toString());
    return xt.id();
  }

  public Answer get(XtId xt) {
    return rest.get(XTS + "/" + xt);
  }

  public JsonNode report(XtId xt) {
    return get(xt).required();
  }

  Answer withdraw(XtId xt) {
    return rest.delete(XTS + "/" + xt);
  }

  EventReader events(XtId xt) {
    return new EventReader(service.resolve(XTS + "/" + xt + "/events"));
  }

  /** Waits until nothing changes any more; the report. */
  JsonNode end(XtId xt) {
    return Await.within(TestDevnet.LIMIT)
        .until(() -> report(xt), report -> report.get("final").asBoolean());
  }

  /** Waits for the xT's end, which must be a superblock that is final on L1. Returns the report. */
  public JsonNode finalized(XtId xt) {
    var report = end(xt);
    assertThat(report.get("status").asString()).as("%s", report).isEqualTo("FINALIZED");
    return report;
  }

  /** Waits until a status of this name is in the xT's timeline. */
  public JsonNode reached(XtId xt, String status) {
    Await.within(TestDevnet.LIMIT)
        .untilAsserted(() -> {
          var answer = get(xt);
          assertThat(answer.status() == 200 && namesOf(answer.body()).contains(status))
              .as("xT %s became %s: %s", xt, status, answer.body())
              .isTrue();
        });
    return report(xt);
  }

  /** The names in the timeline of a report. */
  public static List<String> namesOf(JsonNode report) {
    var names = new ArrayList<String>();
    report.get("timeline").forEach(event -> names.add(event.get("event").asString()));
    return names;
  }

  @Override
  public void close() {
    rest.close();
  }
}
