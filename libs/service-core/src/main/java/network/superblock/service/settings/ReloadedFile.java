package network.superblock.service.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import network.superblock.messages.file.TextFile;
import network.superblock.messages.file.UnusableFileException;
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

  private record Loaded<T>(String text, T content) {}

  private final String name;
  private final Path file;
  private final Function<String, T> parser;
  private final OutageLog outage;
  private final ScheduledExecutorService polling =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
  private volatile Loaded<T> loaded;

  /** Loads a file and starts polling it for changes. Throws if this first load fails. */
  public ReloadedFile(String name, Path file, Duration interval, Function<String, T> parser) {
    this.name = name;
    this.file = file;
    this.parser = parser;
    this.outage = new OutageLog(log, file + " can be used again");
    this.loaded = load(file, parser);
    log.info("{} in force: {}", name, loaded.content());
    var nanos = interval.toNanos();
    var _ = polling.scheduleWithFixedDelay(this::reload, nanos, nanos, TimeUnit.NANOSECONDS);
  }

  @Override
  public T get() {
    return loaded.content();
  }

  /** Reloads a configuration file, and keeps the previous content if it is missing or invalid. */
  public synchronized void reload() {
    try {
      var current = load(file, parser);
      if (!current.text().equals(loaded.text())) {
        loaded = current;
        log.info("{} in force from now on: {}", name, current.content());
      }
      outage.worked();
    } catch (UnusableFileException e) {
      outage.failed(
          "keeps %s, because its file cannot be used: %s".formatted(get(), e.getMessage()));
    }
  }

  private static <T> Loaded<T> load(Path file, Function<String, T> parser) {
    return TextFile.parse(file, text -> new Loaded<>(text, parser.apply(text)));
  }

  @Override
  public void close() {
    polling.shutdown();
  }
}
