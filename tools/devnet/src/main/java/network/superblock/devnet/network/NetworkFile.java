package network.superblock.devnet.network;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.StartFailedException;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.StoredFormat;
import network.superblock.protocol.message.slot.SlotOpening;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads and writes {@code network.json}, which lets a later start continue the same network. */
public record NetworkFile(Path directory) {
  private static final String NAME = "network.json";
  private static final JsonMapper JSON = JsonMapper.shared();

  /**
   * Reads the saved settings, or returns empty before the network's first start.
   *
   * @throws StartFailedException if the file is damaged, or has a newer format or protocol
   */
  public Optional<NetworkFacts> read() {
    if (!Files.exists(path())) {
      return Optional.empty();
    }
    try {
      var json = JSON.readTree(path());
      var refusal = refusal(json);
      if (refusal.isPresent()) {
        throw new StartFailedException(refusal.get() + ", or choose another --data");
      }
      return Optional.of(facts(json));
    } catch (StartFailedException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new StartFailedException(
          path() + " is damaged. Repair or restore it, or choose another --data", e);
    }
  }

  /** Explains why this release cannot continue the saved network; empty if it can. */
  private Optional<String> refusal(JsonNode json) {
    var network = "the network in " + directory;
    var format = json.optional("format").map(JsonNode::asString).map(StoredFormat::parse);
    var protocol = json.path("protocol").asInt(1);
    if (protocol <= SlotOpening.VERSION) {
      return format.flatMap(it -> it.refusal(network));
    }
    var writer = format.map(it -> "Superblock " + it.release()).orElse("a later release");
    return Optional.of(
        "%s was written by %s with protocol version %d, but this release has version %d. Run %2$s"
            .formatted(network, writer, protocol, SlotOpening.VERSION));
  }

  private static NetworkFacts facts(JsonNode json) {
    return new NetworkFacts(
        json.required("id").asString(),
        Instant.parse(json.required("genesis").asString()),
        Hash32.fromHex(json.required("genesisHash").asString()),
        Duration.parse(json.required("slot").asString()),
        json.required("chains").asInt(),
        Stream.of(json.required("client").asString().split(","))
            .map(RollupClient::valueOf)
            .toList());
  }

  /**
   * Writes the devnet's settings to {@code network.json} atomically. Keeps the fields that a later
   * release has added.
   */
  public void write(NetworkFacts facts) {
    var saved = Files.exists(path()) ? JSON.readTree(path()).asObject() : JSON.createObjectNode();
    var json =
        saved
            .put("format", StoredFormat.WRITTEN.toString())
            .put("protocol", SlotOpening.VERSION)
            .put("id", facts.id())
            .put("genesis", facts.genesis().toString())
            .put("genesisHash", facts.genesisHash().toString())
            .put("slot", facts.slot().toString())
            .put("chains", facts.chains())
            .put("client", facts.clients().stream().map(RollupClient::name).collect(joining(",")));
    try {
      var draft = Files.createDirectories(directory).resolve(NAME + ".new");
      Files.writeString(draft, json.toPrettyString() + "\n");
      Files.move(draft, path(), ATOMIC_MOVE, REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + path(), e);
    }
  }

  /**
   * Deletes everything in the devnet's data directory except the lock file.
   *
   * @throws StartFailedException if the directory holds something other than a devnet
   */
  public void deleteNetwork() {
    try (var entries = Files.list(directory)) {
      var data = entries.filter(entry -> !entry.endsWith("lock") && !entry.endsWith(NAME)).toList();
      if (!data.isEmpty() && !Files.exists(path())) {
        throw new StartFailedException(
            "%s is not a devnet's folder: it holds %s. Choose another --data"
                .formatted(directory, data.getFirst().getFileName()));
      }
      data.forEach(DataDirectory::delete);
      // Delete network.json last, so that an interrupted deletion can be retried.
      Files.deleteIfExists(path());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot clear " + directory, e);
    }
  }

  private Path path() {
    return directory.resolve(NAME);
  }
}
