package network.superblock.service.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a file's parsed content and reads it again while the service runs. It polls, because file
 * watchers miss the link by which Kubernetes replaces a mounted Secret. The content's {@code
 * toString} is logged, so it must not show secrets.
 */
public final class ReloadedFile<T> implements Supplier<T>, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ReloadedFile.class);
  private static final int MAX_BYTES = 1 << 20;

  private final String name;
  private final Path file;
  private final Function<String, T> parser;
  private final OutageLog outage;
  private final ScheduledExecutorService polling =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
  private String text;
  private volatile T content;

  /** Loads a file and starts polling it for changes. Throws if this first load fails. */
  public ReloadedFile(String name, Path file, Duration interval, Function<String, T> parser)
      throws IOException {
    this.name = name;
    this.file = file;
    this.parser = parser;
    this.outage = new OutageLog(log, file + " can be used again");
    this.text = read();
    this.content = parser.apply(text);
    log.info("{} in force: {}", name, content);
    var nanos = interval.toNanos();
    var _ = polling.scheduleWithFixedDelay(this::reload, nanos, nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public T get() {
    return content;
  }

  /** Reloads a configuration file, and keeps the previous content if it is missing or invalid. */
  public synchronized void reload() {
    try {
      var current = read();
      if (!current.equals(text)) {
        content = parser.apply(current);
        text = current;
        log.info("{} in force from now on: {}", name, content);
      }
      outage.worked();
    } catch (IOException | IllegalArgumentException e) {
      outage.failed(
          "keeps %s, because %s cannot be used: %s".formatted(content, file, Failures.describe(e)));
    }
  }

  private String read() throws IOException {
    if (Files.size(file) > MAX_BYTES) {
      throw new IllegalArgumentException(file + " is too large");
    }
    return Files.readString(file);
  }

  @Override
  public void close() {
    polling.shutdown();
  }
}
