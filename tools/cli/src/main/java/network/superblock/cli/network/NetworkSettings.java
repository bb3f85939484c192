package network.superblock.cli.network;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.RefusedException;
import network.superblock.contracts.node.NodeClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.StoredFormat;

/** Persists the options of 'network init', and its progress on L1, in the network's folder. */
public final class NetworkSettings {

  /** The settings that 'network init' saves in network.properties. */
  public enum Setting {
    /** The folder's {@link StoredFormat}. */
    FORMAT,
    NAME,
    L1,
    L1_CHAIN,
    OWNER,
    PUBLISHER_FUNDS,
    KAFKA,
    KAFKA_CONFIG,
    KAFKA_PROTOCOL,
    KAFKA_MECHANISM,
    KAFKA_CERTIFICATE,
    KAFKA_BROKERS,
    POSTGRES,
    IMAGES,
    ROLLUPS,
    GENESIS,
    GENESIS_HASH,
    DEPLOYER,
    DEPLOYED_AT,
    REGISTRY,
    SETTLEMENT,
    /** Set once the registry and settlement contracts exist on L1, to prevent redeployment. */
    DEPLOYED,
    /**
     * Set once the network's setup on L1 is finalized. 'network init' then registers no more keys,
     * so that a rerun cannot restore a revoked key.
     */
    COMPLETE
  }

  private final NetworkFolder folder;
  private final Path file;
  private final Properties values = new Properties();

  /**
   * Reads the saved settings, if any.
   *
   * @throws RefusedException if this release cannot read the folder's format
   */
  public NetworkSettings(NetworkFolder folder) throws IOException {
    this.folder = folder;
    this.file = folder.file("network.properties");
    if (Files.exists(file)) {
      try (var in = new StringReader(KeyFiles.readText(file))) {
        values.load(in);
      }
    }
    find(Setting.FORMAT).ifPresent(this::requireReadable);
  }

  private void requireReadable(String mark) {
    Optional<String> refusal;
    try {
      refusal = StoredFormat.parse(mark).refusal("the network in " + folder.root());
    } catch (IllegalArgumentException e) {
      throw new RefusedException(file + ": " + e.getMessage());
    }
    if (refusal.isPresent()) {
      throw new RefusedException(refusal.get());
    }
  }

  Optional<String> find(Setting setting) {
    return Optional.ofNullable(values.getProperty(setting.name()));
  }

  public boolean has(Setting setting) {
    return find(setting).isPresent();
  }

  public String get(Setting setting) {
    return find(setting).orElseThrow(() -> new RefusedException(file + " lacks " + setting));
  }

  public Address address(Setting setting) {
    return Address.fromHex(get(setting));
  }

  void set(Setting setting, Object value) {
    values.setProperty(setting.name(), value.toString());
  }

  public List<ChainId> rollups() {
    return find(Setting.ROLLUPS).stream()
        .flatMap(list -> Arrays.stream(list.split(",")))
        .map(id -> new ChainId(Long.parseLong(id)))
        .toList();
  }

  void addRollups(Collection<ChainId> more) {
    var all = new TreeSet<>(rollups());
    if (all.addAll(more)) {
      set(Setting.ROLLUPS, String.join(",", all.stream().map(ChainId::toString).toList()));
    }
  }

  /** Connects to L1. Throws if its chain id is not the one that the network was created on. */
  public NodeClient l1(Optional<URI> given) {
    var l1 = new NodeClient("L1", "--l1", given.orElseGet(() -> URI.create(get(Setting.L1))));
    var chain = l1.chain().toString();
    var known = find(Setting.L1_CHAIN).orElse(chain);
    if (!known.equals(chain)) {
      throw new RefusedException(
          "--l1 is a node of the chain %s, but the network in %s is on the chain %s"
              .formatted(chain, folder.root(), known));
    }
    set(Setting.L1_CHAIN, chain);
    return l1;
  }

  void save() throws IOException {
    set(Setting.FORMAT, StoredFormat.WRITTEN);
    var text = new StringWriter();
    values.store(text, "'superblock network init' keeps its options and its progress here.");
    folder.write(file, text.toString());
  }
}
