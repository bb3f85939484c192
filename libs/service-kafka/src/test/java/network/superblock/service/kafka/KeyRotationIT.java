package network.superblock.service.kafka;

import static network.superblock.service.kafka.Messages.outgoing;
import static network.superblock.service.kafka.Messages.xt;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import network.superblock.ethereum.signature.Signer;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.service.settings.SettingsAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** A service that goes on writing while its signing key is exchanged. */
@Timeout(180)
@Tag("acceptance")
class KeyRotationIT extends TopicReading {

  private static final Sender ROTATING = new Sender.Publisher(Role.XT_QUEUE_SERVICE, "rotating");

  @TempDir Path directory;

  @Test
  void theNewKeyIsUsedWithoutARestart() throws Exception {
    var old = RegisteredKeys.newKey();
    var next = RegisteredKeys.newKey();
    factory.keys.register(ROTATING, old, Long.MAX_VALUE);
    factory.keys.register(ROTATING, next, Long.MAX_VALUE);
    var file = directory.resolve("key");
    write(file, old);
    var received = new Collecting();
    read(Set.of(Topic.XT), ReadFrom.beginning(), received);

    running(
        file,
        signer -> {
          var clients = factory.clients(ROTATING, signer);
          var writer = closing(clients.writer("test"));
          writer.append(outgoing(1)).get();
          received.awaitSize(1);

          Files.writeString(file, "nonsense");
          writer.append(outgoing(2)).get();
          received.awaitSize(2);

          write(file, next);
          await().until(() -> signer.address().equals(next.address()));
          writer.append(outgoing(3)).get();
          assertThat(received.awaitSize(3))
              .extracting(ReceivedRecord::message)
              .containsExactly(xt(1), xt(2), xt(3));
        });
  }

  private interface Use {
    void of(Signer signer) throws Exception;
  }

  /** As a service has its key: by its settings. */
  private static void running(Path file, Use use) {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(SettingsAutoConfiguration.class))
        .withPropertyValues(
            "superblock.network.id=test",
            "superblock.network.genesis=2026-01-01T00:00:00Z",
            "superblock.network.genesis-hash=0x" + "11".repeat(32),
            "superblock.identity.sender=" + ROTATING.id(),
            "superblock.identity.key-file=" + file,
            "superblock.identity.reload=50ms")
        .run(context -> use.of(context.getBean(Signer.class)));
  }

  private static void write(Path file, SigningKey key) throws Exception {
    var next = file.resolveSibling("next");
    Files.writeString(next, key.exportHex());
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }
}
