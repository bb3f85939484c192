package network.superblock.client;

import java.util.List;
import network.superblock.api.Page;
import network.superblock.api.block.BlockReport;
import network.superblock.api.block.CopiedRecord;
import network.superblock.api.block.SlotLogExtent;
import network.superblock.ethereum.ChainId;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;

/** Calls the block store. */
@HttpExchange("/api/v1")
public interface BlockApi {

  /** Returns a rollup block that the block store accepted, by number, hash or {@code latest}. */
  @GetExchange("/chains/{chain}/blocks/{block}")
  BlockReport get(@PathVariable ChainId chain, @PathVariable String block);

  /** Returns the RLP encoding of a rollup block that the block store has accepted. */
  @GetExchange(url = "/chains/{chain}/blocks/{block}", accept = "application/octet-stream")
  byte[] rlp(@PathVariable ChainId chain, @PathVariable String block);

  /** Searches all rollups, in chain id order, for a block by number, hash or {@code latest}. */
  @GetExchange("/blocks/{block}")
  Page<BlockReport> search(
      @PathVariable String block,
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor);

  /** Lists a rollup's accepted blocks, newest first. */
  @GetExchange("/chains/{chain}/blocks")
  Page<BlockReport> list(
      @PathVariable ChainId chain,
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor);

  /** Returns the range of offsets in the block store's copy of the Kafka slot topic. */
  @GetExchange("/slot-log")
  SlotLogExtent slotLog();

  /** Reads the block store's copy of the Kafka slot topic. Needs an admin's API key. */
  @PostExchange("/slot-log/records")
  List<CopiedRecord> slotRecords(@RequestParam long from, @RequestParam int limit);
}
