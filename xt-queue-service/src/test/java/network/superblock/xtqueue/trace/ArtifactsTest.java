package network.superblock.xtqueue.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.ethereum.Bytes;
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
}
