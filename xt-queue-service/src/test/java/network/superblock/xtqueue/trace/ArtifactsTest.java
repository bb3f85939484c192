package network.superblock.xtqueue.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.ethereum.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArtifactsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'abi':[],'deployedBytecode':{'object':'0x6001'}}",
        "\uFEFF{'abi':[],\r\n'deployedBytecode':{'object':'0x6001'}}\r\n",
        "{'_format':'hh3-artifact-1','abi':[],'deployedBytecode':'0x6001'}"
      })
  void readsTheCodeAsFoundryAndHardhatSaveIt(String json, @TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("Shop.json"), json.replace('\'', '"'));
    assertThat(new Artifacts(folder).contracts())
        .singleElement()
        .returns("Shop", Artifacts.Contract::name)
        .returns(Bytes.fromHex("0x6001"), Artifacts.Contract::code);
  }

  @Test
  void findsALibraryInHardhatsLayoutAfterTheFirstBuild(@TempDir Path project) throws IOException {
    var artifacts = new Artifacts(project.resolve("artifacts"));
    assertThat(artifacts.contracts()).isEmpty();

    var source = "artifacts/@openzeppelin/contracts/token/ERC20/extensions/ERC4626.sol";
    var folder = Files.createDirectories(project.resolve(source));
    Files.writeString(folder.resolve("ERC4626.json"), "{\"abi\":[],\"deployedBytecode\":\"0x60\"}");
    Files.writeString(folder.resolve("ERC4626.dbg.json"), "{\"_format\":\"hh-sol-dbg-1\"}");

    assertThat(artifacts.contracts()).singleElement().returns("ERC4626", Artifacts.Contract::name);
  }
}
