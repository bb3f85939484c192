package network.superblock.client;

import java.util.List;
import network.superblock.api.Page;
import network.superblock.api.slot.CurrentSlot;
import network.superblock.api.slot.RegistryReport;
import network.superblock.api.slot.SlotReport;
import network.superblock.api.slot.SuspendedPair;
import network.superblock.protocol.Slot;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;

/** The REST client for slot-service, which reports recent slots and the registered rollups. */
@HttpExchange("/api/v1")
public interface SlotApi {

  /** Returns the slot in progress and the current leader. */
  @GetExchange("/slots/current")
  CurrentSlot current();

  /** Returns slot-service's report on a recent slot. */
  @GetExchange("/slots/{slot}")
  SlotReport get(@PathVariable Slot slot);

  /** Lists the last slots, newest first. */
  @GetExchange("/slots")
  Page<SlotReport> list(
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor);

  /** Returns the rollups that are registered as of the last finalized L1 block. */
  @GetExchange("/rollups")
  RegistryReport registry();

  /** Lists the pairs of rollups between which xTs are suspended. */
  @GetExchange("/rollups/suspended-pairs")
  List<SuspendedPair> suspendedPairs();
}
