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

  /** Returns the mode. A rollup on the sequencer's own clock answers {@code not-found}. */
  @GetExchange("/mode")
  ModeReport mode();

  /** Asks for a mode. It needs an operator's API key, and so the sequencer's own address. */
  @PostExchange("/mode")
  ModeReport switchMode(@RequestBody ModeRequest request);
}
