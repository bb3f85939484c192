package network.superblock.cli.network;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.network.NetworkSettings.Setting;
import network.superblock.contracts.MailboxContract;

/** Writes the Helm values file into a network's folder. The file contains no secrets. */
final class ChartValues {

  private ChartValues() {}

  static void write(NetworkFolder folder, NetworkSettings settings) throws IOException {
    var yaml = new StringBuilder();
    yaml.append(
        """
        # 'superblock network init' overwrites this file. Keep your own values in a second file.
        fullnameOverride: superblock
        network:
          id: "%s"
          genesis: "%s"
          genesisHash: "%s"
        l1:
          chainId: %s
          registry: "%s"
          settlement: "%s"
          deployedAt: %s
        """
            .formatted(
                settings.get(Setting.NAME),
                settings.get(Setting.GENESIS),
                settings.get(Setting.GENESIS_HASH),
                settings.get(Setting.L1_CHAIN),
                settings.get(Setting.REGISTRY),
                settings.get(Setting.SETTLEMENT),
                settings.get(Setting.DEPLOYED_AT)));
    var rollups = settings.rollups();
    var mailbox = MailboxContract.address(settings.address(Setting.DEPLOYER));
    yaml.append(rollups.isEmpty() ? "" : "rollups:\n");
    for (var chain : rollups) {
      yaml.append("  \"%s\": { mailbox: \"%s\", runClients: true }\n".formatted(chain, mailbox));
    }
    yaml.append(new KafkaAccess(folder, settings).values());
    var migrator = Files.exists(folder.secret("migrator-username")) ? ", migrator: true" : "";
    yaml.append(
        """
        postgres: { url: "%s"%s }
        defaults: { image: { registry: "%s" } }
        networkPolicy: { egressPorts: %s } # L1's ports, in case Helm cannot read the Secret
        """
            .formatted(
                settings.get(Setting.POSTGRES),
                migrator,
                settings.get(Setting.IMAGES),
                l1Ports(folder)));
    yaml.append(rollups.size() < 2 ? "" : "test: { sendXt: true }\n");
    folder.write(folder.file("values.yaml"), yaml.toString());
  }

  private static SortedSet<Integer> l1Ports(NetworkFolder folder) {
    var file = folder.secret("l1-url");
    var ports = new TreeSet<Integer>();
    for (var text : KeyFiles.readText(file).split(",", -1)) {
      try {
        var url = URI.create(text.strip()).toURL();
        ports.add(url.getPort() < 0 ? url.getDefaultPort() : url.getPort());
      } catch (IllegalArgumentException | IOException _) {
        // Drop the parser's exception: its message shows the URL, which may contain an API key.
        throw new RefusedException(file + " must hold URLs, separated by commas");
      }
    }
    return ports;
  }
}
