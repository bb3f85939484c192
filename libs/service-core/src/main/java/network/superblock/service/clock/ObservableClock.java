package network.superblock.service.clock;

import java.time.InstantSource;

/** A clock that tells listeners when it is set, so that their timers fire at once. */
public interface ObservableClock extends InstantSource {

  /** Calls {@code listener} after every move, on the thread that moves the clock. */
  void onMove(Runnable listener);
}
