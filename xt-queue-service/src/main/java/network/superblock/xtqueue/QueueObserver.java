package network.superblock.xtqueue;

import network.superblock.runtime.http.News;
import network.superblock.runtime.postgres.Replica;
import network.superblock.xtqueue.postgres.XtReader;
import org.springframework.stereotype.Component;

/** Tells readers of new events, and operators how the queue stands. */
@Component
record QueueObserver(News news, XtReader reader, QueueMeters meters) implements Replica.Observer {

  @Override
  public void storeChanged() {
    news.tell();
  }

  @Override
  public void leads(boolean now) {
    meters.leads(now);
  }

  @Override
  public void stillThere() {
    meters.depth(reader.depth().blockOptional().orElseThrow());
  }
}
