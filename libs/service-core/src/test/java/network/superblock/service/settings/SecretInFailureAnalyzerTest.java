package network.superblock.service.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class SecretInFailureAnalyzerTest {

  @Test
  void aLibraryThatRefusesAUrlAtStartupDoesNotPrintItsSecret(CapturedOutput output) {
    var service = new SpringApplication(SettingsAutoConfiguration.class);
    service.addInitializers(_ -> URI.create("https://collector/v1/SECRET|"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> service.run("--spring.main.web-application-type=none"));
    assertThat(output.getAll()).contains("https://collector/...").doesNotContain("SECRET");
  }
}
