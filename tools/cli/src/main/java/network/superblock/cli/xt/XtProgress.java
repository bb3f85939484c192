package network.superblock.cli.xt;

import java.util.function.Consumer;
import network.superblock.api.xt.EventReport;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.queue.StatusName;

/** Prints one line for each change of an xT's status, with the reason if it was requeued. */
public final class XtProgress implements Consumer<EventReport> {

  private final Consumer<String> lines;
  private volatile String last = "unknown";

  public XtProgress(Consumer<String> lines) {
    this.lines = lines;
  }

  @Override
  public void accept(EventReport event) {
    var reason = event.status() == StatusName.QUEUED ? event.reason() : null;
    var line = event.status() + (reason == null ? "" : " " + UntrustedText.clean(reason.summary()));
    if (!line.equals(last)) {
      lines.accept(line);
      last = line;
    }
  }

  /** Returns the last status line printed for the xT, or {@code unknown}. */
  public String last() {
    return last;
  }
}
