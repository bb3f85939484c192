package network.superblock.service.lifecycle;

import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;

/** Logs one warning when an outage begins and one all-clear when it ends. */
public final class OutageLog {
  private static final int MAX_REASONS = 16;

  private final Logger log;
  private final String allClear;
  private final Set<String> reasons = new HashSet<>();

  public OutageLog(Logger log, String allClear) {
    this.log = log;
    this.allClear = allClear;
  }

  /**
   * Logs a failure: as a warning if it begins an outage, and otherwise as info. Skips a message
   * that was already logged during this outage, ignoring any numbers in it.
   */
  public synchronized void failed(String message) {
    if (reasons.size() == MAX_REASONS
        || !reasons.add(message.replaceAll("0x\\p{XDigit}+|[\\d.]+", ""))) {
      return;
    }
    if (reasons.size() == 1) {
      log.warn("{}", message);
    } else {
      log.info("{}", message);
    }
  }

  /** Records a success, and logs a recovery message if an outage was in progress. */
  public synchronized void worked() {
    if (!reasons.isEmpty()) {
      log.info("{}", allClear);
    }
    reasons.clear();
  }
}
