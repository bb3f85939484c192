package network.superblock.libp2p.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Inputs that once led a decoder to each of its responses, a line each in {@code
 * src/test/resources/corpus}: they are tried first, and damaged further. An input that ever breaks
 * a decoder belongs there too. {@code -Dcorpus=grow} adds those whose response is not there yet.
 */
final class Corpus {

  private static final Path FOLDER = Path.of("src/test/resources/corpus");
  private static final boolean GROWS = "grow".equals(System.getProperty("corpus"));
  private static final int MOST = 32;

  private final Path file;
  private final Map<String, String> inputs = new TreeMap<>();

  private Corpus(Path file) {
    this.file = file;
    for (var line : lines()) {
      var end = line.indexOf(' ');
      inputs.put(line.substring(end + 1), line.substring(0, end));
    }
  }

  /** The one of the test method that asks, or of the method that all of a class's tests share. */
  static Corpus of(Class<?> asking) {
    var caller =
        StackWalker.getInstance()
            .walk(frames ->
                frames
                    .filter(frame -> !frame.getClassName().equals(asking.getName()))
                    .filter(frame -> !frame.getClassName().equals(Corpus.class.getName()))
                    .findFirst())
            .orElseThrow();
    var type = caller.getClassName().replaceFirst(".*\\.", "");
    return new Corpus(FOLDER.resolve(type + "." + caller.getMethodName() + ".txt"));
  }

  List<byte[]> inputs() {
    return inputs.values().stream().map(hex -> ByteString.fromHex(hex).toByteArray()).toList();
  }

  /** An input got this response. */
  void note(byte[] input, String response) {
    if (!GROWS || inputs.size() >= MOST) {
      return;
    }
    var kind = response.replaceAll("[^ -~]|[0-9]+", "#").replaceAll("#+", "#");
    inputs.putIfAbsent(kind, TestBytes.hex(ByteString.copyFrom(input)));
  }

  void save() {
    if (!GROWS) {
      return;
    }
    var text = new StringBuilder();
    inputs.forEach((response, hex) -> text.append(hex).append(' ').append(response).append('\n'));
    try {
      Files.createDirectories(FOLDER);
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<String> lines() {
    try {
      return Files.exists(file) ? Files.readAllLines(file, UTF_8) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
