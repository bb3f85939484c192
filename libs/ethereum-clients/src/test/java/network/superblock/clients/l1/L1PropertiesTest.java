package network.superblock.clients.l1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.BeansException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class L1PropertiesTest {

  @EnableConfigurationProperties(L1Properties.class)
  static final class Settings {}

  @ParameterizedTest
  @CsvSource({
    "superblock.l1.url=a b, superblock.l1.url cannot be read as an address, SUPERBLOCK_L1_URL",
    "superblock.l1.url=, superblock.l1.url is missing, SUPERBLOCK_L1_URL",
    "superblock.l1.registry=0x12, superblock.l1.registry cannot be read as 20 bytes, SUPERBLOCK_L1",
    "superblock.l1.deployed-at=-1, superblock.l1.deployed-at must not be negative, SUPERBLOCK_L1",
  })
  void aServiceThatCannotStartSaysWhatToDo(
      String setting, String description, String variable, CapturedOutput output) {
    var service = new SpringApplication(Settings.class);
    service.setDefaultProperties(
        Map.of("superblock.l1.url", "http://l1", "superblock.l1.registry", "0x" + "33".repeat(20)));
    assertThatThrownBy(() -> service.run("--spring.main.web-application-type=none", "--" + setting))
        .isInstanceOf(BeansException.class);
    assertThat(output.getAll()).contains(description, "in the environment this one is " + variable);
  }
}
