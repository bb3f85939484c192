package network.superblock.cli.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.RefusedException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.signature.SigningKey;

/** Holds a network's keys and settings on the operator's machine. See docs/operators/keys.md. */
public record NetworkFolder(Path root) {

  /** The maximum size of a Kubernetes Secret. */
  private static final long LARGEST_SECRET = 1 << 20;

  /**
   * Matches the names of the secret files that the services receive as environment variables, or
   * that an execution client reads. Neither may have a byte-order mark.
   */
  private static final String TEXT = ".*(url|-username|-password|\\.jaas|api-key|\\.jwt|\\.json)";

  private static final Pattern KEY_ENTRY = Pattern.compile("(?m)^  \"([^\"]+\\.key)\":");

  public Path file(String name) {
    return root.resolve(name);
  }

  public Path secret(String entry) {
    return root.resolve("secret").resolve(entry);
  }

  /** Returns whether the file of a text entry is missing or blank. */
  boolean lacks(String entry) {
    return !Files.exists(secret(entry)) || KeyFiles.readText(secret(entry)).isBlank();
  }

  public Path ownerKey() {
    return file("owner.key");
  }

  /** Creates the network's key folder if needed, and locks it until the result is closed. */
  Closeable lock() throws IOException {
    var owner = PosixFilePermissions.fromString("rwx------");
    Files.createDirectories(file("secret"), PosixFilePermissions.asFileAttribute(owner));
    // Make the secrets folder private even if it already existed, because the operator may have
    // created it by hand to store a password.
    Files.setPosixFilePermissions(file("secret"), owner);
    var channel = FileChannel.open(file(".lock"), CREATE, WRITE);
    if (channel.tryLock() == null) {
      channel.close();
      throw new RefusedException("another command is using " + root);
    }
    return channel;
  }

  /** Atomically writes a file that only its owner can read. */
  public void write(Path file, String content) throws IOException {
    var draft = Files.createTempFile(root, ".draft", "");
    Files.writeString(draft, content, WRITE, SYNC);
    Files.move(draft, file, ATOMIC_MOVE);
  }

  void writeIfMissing(Path file, String content) throws IOException {
    if (!Files.exists(file)) {
      write(file, content);
    }
  }

  /** Returns the address of the key in a file, generating the key if the file is missing. */
  Address keyOrNew(Path file) throws IOException {
    writeIfMissing(file, SigningKey.generate(new SecureRandom()).exportHex() + "\n");
    return KeyFiles.read(file).address();
  }

  static String randomHex() {
    var bytes = new byte[32];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /**
   * Writes the files in secret/ to a Kubernetes Secret manifest. Skips hidden files, editor
   * backups, and the .next and .old files of a key rotation.
   */
  void writeSecret() throws IOException {
    requireNoLostKey();
    var yaml =
        new StringBuilder(
            """
            # 'superblock network init' writes this file from secret/.
            # Use 'kubectl apply --server-side'. Without that flag, kubectl copies the keys into an annotation.
            apiVersion: v1
            kind: Secret
            metadata: { name: superblock-keys }
            data:
            """);
    var size = 0L;
    try (var files = Files.list(file("secret"))) {
      for (var file : files.sorted().toList()) {
        var name = file.getFileName().toString();
        if (name.matches("\\..*|.*(~|\\.next|\\.old)")) {
          continue;
        }
        size += Files.size(file);
        if (!name.matches("[-._a-zA-Z0-9]+") || !Files.isRegularFile(file)) {
          throw new RefusedException(file + " cannot be an entry of a Secret. Move it away");
        }
        if (size > LARGEST_SECRET) {
          throw new RefusedException(file("secret") + " holds more than a Secret's 1 MiB");
        }
        var content =
            name.matches(TEXT)
                ? KeyFiles.readText(file).replaceFirst("\\R\\z", "").getBytes(UTF_8)
                : Files.readAllBytes(file);
        yaml.append(
            "  \"%s\": \"%s\"\n".formatted(name, Base64.getEncoder().encodeToString(content)));
      }
    }
    write(file("secret.yaml"), yaml.toString());
  }

  /**
   * Throws if the Kubernetes Secret manifest holds a private key whose key file is missing.
   * Regenerating the manifest would drop the key from the cluster, and perhaps its last copy.
   */
  private void requireNoLostKey() throws IOException {
    var manifest = file("secret.yaml");
    var keys = KEY_ENTRY.matcher(Files.exists(manifest) ? Files.readString(manifest) : "");
    while (keys.find()) {
      var key = secret(keys.group(1));
      if (!Files.exists(key)) {
        throw new RefusedException(
            "%s is missing. Restore it from its Base64 in %s, or delete that file to drop the key"
                .formatted(key, manifest));
      }
    }
  }
}
