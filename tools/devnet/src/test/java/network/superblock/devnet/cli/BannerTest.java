package network.superblock.devnet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.TreeMap;
import network.superblock.contracts.AppContracts;
import network.superblock.devnet.Endpoints;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.ethereum.ChainId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BannerTest {

  private static final List<AppContracts> ALL = AppContracts.all(ChainSetup.ON_ROLLUPS.mailbox());

  @TempDir Path directory;

  @Test
  void aNewDevnetNamesOnlyTheNewestVersion() throws IOException {
    assertThat(env(List.of(ALL.getLast())))
        .contains(
            "export BRIDGE=" + ALL.getLast().bridge(), "export ORDERS=" + ALL.getLast().orders())
        .noneMatch(line -> line.contains("BRIDGE_V"));
  }

  @Test
  void anUpgradeChangesNoVariableAndAddsTheNewAddresses() throws IOException {
    assertThat(env(ALL))
        .containsAll(env(List.of(ALL.getFirst())))
        .contains(
            "export BRIDGE_V2=" + ALL.get(1).bridge(), "export ORDERS_V2=" + ALL.get(1).orders());
  }

  private List<String> env(List<AppContracts> versions) throws IOException {
    var url = URI.create("http://127.0.0.1:8080");
    var none = new TreeMap<ChainId, URI>();
    var endpoints = new Endpoints("kafka", url, none, url, url, url, url, url, url, none, none);
    var terminal =
        new Terminal(new PrintWriter(Writer.nullWriter()), InstantSource.fixed(Instant.EPOCH));
    Banner.print(endpoints, versions, directory.resolve("env"), terminal);
    return Files.readAllLines(directory.resolve("env"));
  }
}
