package network.superblock.client;

import network.superblock.api.sequencer.ModeReport;
import network.superblock.api.sequencer.ModeRequest;
import network.superblock.api.sequencer.SequencerReport;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;

/** Calls one rollup's sequencer. */
@HttpExchange("/api/v1/sequencer")
public interface SequencerApi {

  /** Returns the sequencer's head, its alarms, and whether it can run xTs. */
  @GetExchange
  SequencerReport report();

  /**
   * Returns the mode of the sequencer's Engine API proxy: off, observe or on. Fails with {@code
   * not-found} on a rollup without op-node.
   */
  @GetExchange("/mode")
  ModeReport mode();

  /**
   * Requests that the sequencer's Engine API proxy switch to the mode off, observe or on. Needs an
   * operator's API key, and thus the sequencer's direct URL.
   */
  @PostExchange("/mode")
  ModeReport switchMode(@RequestBody ModeRequest request);
}
