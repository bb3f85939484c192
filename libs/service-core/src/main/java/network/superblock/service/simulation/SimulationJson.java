package network.superblock.service.simulation;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import network.superblock.api.ProtocolJson;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.SimulationResult;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads and writes simulation requests and results as JSON. */
public final class SimulationJson {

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

  public static JsonNode write(SimulateLegRequest question) {
    return JSON.valueToTree(question);
  }

  public static JsonNode write(SimulatedLeg answer) {
    return JSON.valueToTree(answer);
  }

  public static JsonNode write(AnnouncedBlock block) {
    return JSON.valueToTree(block);
  }

  /**
   * Reads a sequencer's next block.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static AnnouncedBlock block(JsonNode json) {
    return read(json, AnnouncedBlock.class);
  }

  /**
   * Reads a question.
   *
   * @throws IllegalArgumentException if it is malformed, or asks for too much
   */
  public static SimulateLegRequest question(JsonNode json) {
    return read(json, SimulateLegRequest.class);
  }

  /**
   * Reads an answer.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  public static SimulatedLeg answer(JsonNode json) {
    return read(json, SimulatedLeg.class);
  }

  private static <T> T read(JsonNode json, Class<T> type) {
    if (!json.isObject()) {
      throw new IllegalArgumentException("expected an object");
    }
    try {
      return JSON.treeToValue(json, type);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(e.getOriginalMessage(), e);
    }
  }
}
