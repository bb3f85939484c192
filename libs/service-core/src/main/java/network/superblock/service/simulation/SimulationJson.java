package network.superblock.service.simulation;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import network.superblock.api.ProtocolJson;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.BundleRound;
import network.superblock.protocol.planning.Payees;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.SimulationResult;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes simulation requests and results as JSON. */
public final class SimulationJson {

  /**
   * The sequencer's JSON-RPC method that simulates a {@link BundleRound}, for a rollup on which the
   * queue has no execution client of its own. Only the queue may call it.
   */
  public static final String BUNDLE_METHOD = "superblock_simulateBundle";

  /**
   * The size limit of a bundle simulation's request and response, below a sequencer's body limit.
   */
  public static final int MAX_BUNDLE_BYTES = 1_000_000;

  /** The upper limit on the time until the next block that a sequencer may report. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(12);

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .addModule(new ProtocolJson())
          .addMixIn(SimulationResult.class, Outcomes.class)
          .addMixIn(MailboxAccess.class, Accesses.class)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .build();

  private SimulationJson() {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "outcome")
  @JsonSubTypes({
    @JsonSubTypes.Type(value = SimulationResult.Succeeded.class, name = "succeeded"),
    @JsonSubTypes.Type(value = SimulationResult.MissingMessage.class, name = "missing-message"),
    @JsonSubTypes.Type(value = SimulationResult.Failed.class, name = "failed")
  })
  private interface Outcomes {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "access")
  @JsonSubTypes({
    @JsonSubTypes.Type(value = MailboxAccess.Written.class, name = "written"),
    @JsonSubTypes.Type(value = MailboxAccess.Consumed.class, name = "consumed")
  })
  private interface Accesses {}

  /** The response to a bundle simulation. It has no legs if the sequencer refused the request. */
  private record BundleResponse(boolean refused, List<SimulatedLeg> legs) {
    BundleResponse {
      legs = List.copyOf(legs);
    }
  }

  /** Returns whether a bundle simulation's request or response is within the size limit. */
  public static boolean fits(JsonNode json) {
    return JSON.writeValueAsBytes(json).length <= MAX_BUNDLE_BYTES;
  }

  public static JsonNode write(BundleRound round) {
    return JSON.valueToTree(round);
  }

  /** Encodes a bundle simulation's response. An empty {@code legs} means a refusal. */
  public static JsonNode writeBundleResponse(Optional<List<SimulatedLeg>> legs) {
    return JSON.valueToTree(new BundleResponse(legs.isEmpty(), legs.orElse(List.of())));
  }

  public static JsonNode write(SimulateLegRequest request) {
    return JSON.valueToTree(request);
  }

  public static JsonNode write(SimulatedLeg response) {
    return JSON.valueToTree(response);
  }

  public static JsonNode write(AnnouncedBlock block) {
    return JSON.valueToTree(block);
  }

  /**
   * Parses the attributes that a sequencer announces for its next block. Clamps the announced
   * durations, such as the time until the block is due, to between 0 and 12 seconds.
   *
   * @throws IllegalArgumentException if the JSON is malformed
   */
  public static AnnouncedBlock block(JsonNode json) {
    var block = read(json, AnnouncedBlock.class);
    return new AnnouncedBlock(
        block.parent(),
        block.timestamp(),
        block.gasLimit(),
        block.feeRecipient(),
        block.randomness(),
        block.baseFee(),
        block.l1Fees(),
        block.coordinator(),
        block.policy(),
        bounded(block.dueIn()),
        bounded(block.votesFor()));
  }

  private static Duration bounded(Duration time) {
    return time.isNegative() ? Duration.ZERO : Collections.min(List.of(time, LONGEST_WAIT));
  }

  /**
   * Parses a bundle simulation request.
   *
   * @throws IllegalArgumentException if it is malformed, or asks for too much
   */
  public static BundleRound bundleRound(JsonNode json) {
    var round = read(json, BundleRound.class);
    if (round.legs().isEmpty() || round.legs().size() > Bundle.MAX_SIZE) {
      throw new IllegalArgumentException("a round has 1 to " + Bundle.MAX_SIZE + " legs");
    }
    for (var legs : List.of(round.draft(), round.legs())) {
      legs.forEach(leg -> SimulateLegRequest.alone(round, leg));
    }
    return round;
  }

  /**
   * Parses a rollup's untrusted response to a bundle simulation.
   *
   * @return one result for each leg; empty if the rollup refused the request
   * @throws IllegalArgumentException if it is malformed, or does not match the request
   */
  public static Optional<List<SimulatedLeg>> bundleResponse(JsonNode json, BundleRound round) {
    json.path("legs").forEach(SimulationJson::addDefaults);
    var response = read(json, BundleResponse.class);
    if (response.refused()) {
      return Optional.empty();
    }
    if (response.legs().size() != round.legs().size()) {
      throw new IllegalArgumentException("the results do not fit the round");
    }
    for (var index = 0; index < response.legs().size(); index++) {
      var leg = response.legs().get(index);
      requireFit(leg, round.legs().get(index).transactions().size());
      if (leg.transactions().stream()
          .anyMatch(it -> !it.returnData().isEmpty() || !it.logs().isEmpty())) {
        throw new IllegalArgumentException("a bundle's results have no return data and no logs");
      }
    }
    return Optional.of(response.legs());
  }

  /**
   * Checks that a simulated leg has one result per transaction if it succeeded, and else none.
   *
   * @throws IllegalArgumentException if the number of results is wrong
   */
  public static void requireFit(SimulatedLeg response, int transactions) {
    var expected = response.result() instanceof SimulationResult.Succeeded ? transactions : 0;
    if (response.transactions().size() != expected) {
      throw new IllegalArgumentException("the results do not fit the leg");
    }
  }

  /**
   * Parses a leg simulation request.
   *
   * @throws IllegalArgumentException if it is malformed, or asks for too much
   */
  public static SimulateLegRequest request(JsonNode json) {
    return read(json, SimulateLegRequest.class);
  }

  /**
   * Parses a leg simulation response.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static SimulatedLeg response(JsonNode json) {
    addDefaults(json);
    return read(json, SimulatedLeg.class);
  }

  /** Completes the result of a sequencer whose release does not report payees or tried gas. */
  private static void addDefaults(JsonNode leg) {
    if (leg instanceof ObjectNode fields) {
      fields.putIfAbsent("payees", JSON.valueToTree(Payees.NONE));
      fields.putIfAbsent("triedGas", JSON.createArrayNode());
    }
  }

  private static <T> T read(JsonNode json, Class<T> type) {
    if (!json.isObject()) {
      throw new IllegalArgumentException("expected an object");
    }
    // The queue and the sequencers upgrade apart, and an earlier release omits this rule.
    json.findParents("blockShare")
        .forEach(policy -> ((ObjectNode) policy).putIfAbsent("pairsOnly", JSON.valueToTree(false)));
    try {
      return JSON.treeToValue(json, type);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(e.getOriginalMessage(), e);
    }
  }
}
