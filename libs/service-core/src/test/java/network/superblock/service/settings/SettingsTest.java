package network.superblock.service.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import network.superblock.ethereum.signature.Signer;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Sender;
import network.superblock.protocol.SlotSchedule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.BeansException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

class SettingsTest {

  private static final String KEY = "22".repeat(32);
  private static final String ZERO =
      "0000000000000000000000000000000000000000000000000000000000000000";

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(SettingsAutoConfiguration.class))
          .withPropertyValues(
              "superblock.network.id=test",
              "superblock.network.genesis=2026-01-01T00:00:00Z",
              "superblock.network.genesis-hash=0x" + "11".repeat(32),
              "superblock.identity.sender=slot-service/a",
              "superblock.identity.key=" + KEY);

  @TempDir Path directory;

  @Test
  void giveTheScheduleAndTheIdentity() {
    runner.run(context -> {
      assertThat(context).hasNotFailed();
      assertThat(context.getBean(SlotSchedule.class).duration()).isEqualTo(Duration.ofSeconds(12));
      assertThat(context.getBean(Sender.class).id()).isEqualTo("slot-service/a");
      assertThat(context.getBean(IdentityProperties.class).toString()).doesNotContain(KEY);
      assertThat(context.getBean(Signer.class).toString()).doesNotContain(KEY);
    });
  }

  @Test
  void readTheKeyFromAFile() throws Exception {
    var file = Files.writeString(directory.resolve("key"), "\uFEFF0x" + KEY + "\r\n");
    runner
        .withPropertyValues("superblock.identity.key=", "superblock.identity.key-file=" + file)
        .run(context ->
            assertThat(context.getBean(Signer.class).address())
                .isEqualTo(SigningKey.fromHex(KEY).address()));
  }

  @ParameterizedTest
  @CsvSource({
    "superblock.network.scp-timer=9s, SCP timer must be shorter than the seal cutover",
    "superblock.network.seal-cutover=12s, seal cutover must lie before the slot's end",
    "superblock.identity.sender=nobody, not a sender: nobody",
    "superblock.identity.key=, needs either key or key-file",
    "superblock.identity.key=00, a private key is 64 hex digits",
    "superblock.identity.key-file=/x, and not both",
  })
  void sayWhatIsWrong(String setting, String words) {
    runner
        .withPropertyValues(setting)
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContaining(words)
                .hasMessageNotContaining(KEY));
  }

  @ParameterizedTest
  @CsvSource({
    "superblock.network.id=, superblock.network.id is missing, SUPERBLOCK_NETWORK_ID",
    "superblock.network.genesis=, superblock.network.genesis is missing, SUPERBLOCK_NETWORK_GEN",
    "superblock.network.genesis-hash=, superblock.network.genesis-hash must be 32, SUPERBLOCK_NET",
    "superblock.network.genesis-hash=0x" + ZERO + ", superblock.network.genesis-hash must, SUPER",
    "superblock.identity.sender=, superblock.identity.sender is missing, SUPERBLOCK_IDENTITY_SEN",
    "superblock.network.scp-timer=9s, superblock.network: SCP timer must be, SUPERBLOCK_NETWORK",
    "superblock.network.slot-duration=abc,"
        + " superblock.network.slot-duration cannot be read as a duration such as 500ms,"
        + " SUPERBLOCK_NETWORK_SLOTDURATION",
    "superblock.identity.reload=0s,"
        + " superblock.identity.reload must be positive, SUPERBLOCK_IDENTITY_RELOAD",
    "superblock.identity.key=, superblock.identity needs either key, SUPERBLOCK_IDENTITY",
  })
  void aServiceThatCannotStartSaysWhatToDo(String setting, String description, String action) {
    runner
        .withPropertyValues(setting)
        .run(context -> {
          var failure = Objects.requireNonNull(context.getStartupFailure());
          var analysis = Objects.requireNonNull(new WrongSettingAnalyzer().analyze(failure));
          assertThat(analysis.getDescription()).startsWith(description).doesNotContain("abc");
          assertThat(analysis.getAction()).contains("in the environment this one is " + action);
        });
  }

  /** What is printed by a program, from its own start to its end. */
  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aMissingKeyFileIsSaidWithoutAStackTrace(CapturedOutput output) {
    var service = new SpringApplication(SettingsAutoConfiguration.class);
    assertThatThrownBy(() ->
            service.run(
                "--spring.main.web-application-type=none",
                "--superblock.network.id=test",
                "--superblock.network.genesis=2026-01-01T00:00:00Z",
                "--superblock.network.genesis-hash=0x" + "11".repeat(32),
                "--superblock.identity.sender=slot-service/a",
                "--superblock.identity.key-file=/nowhere/key"))
        .isInstanceOf(BeansException.class);
    assertThat(output.getAll())
        .contains("superblock.identity.key-file: /nowhere/key: there is no such file")
        .doesNotContain("\tat ", "generate");
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void anUnknownSettingIsNamedWithWhatThereIs(CapturedOutput output) {
    var service = new SpringApplication(SettingsAutoConfiguration.class, UnknownSettings.class);
    try (var _ =
        service.run(
            "--spring.main.web-application-type=none",
            "--superblock.network.id=test",
            "--superblock.network.genesis=2026-01-01T00:00:00Z",
            "--superblock.network.genesis-hash=0x" + "11".repeat(32),
            "--SUPERBLOCK_NETWORK_SLOT_DURATION=12s",
            "--superblock.network.slot-length=secret",
            "--superblock.identity.sender=slot-service/a",
            "--superblock.identity.key=" + KEY)) {
      assertThat(output.getAll())
          .contains("nothing reads the setting superblock.network.slot-length")
          .contains("in superblock.network there are genesis, genesis-hash, id, ")
          .containsOnlyOnce("nothing reads")
          .doesNotContain("secret");
    }
  }
}
