package network.superblock.service.clock;

import java.time.InstantSource;

/** A clock that tells listeners when it is set, so that their timers fire at once. */
public interface ObservableClock extends InstantSource {

  /** Calls {@code listener} whenever the clock's time is set, on the thread that sets it. */
  void onMove(Runnable listener);
}
