package network.superblock.client;

import network.superblock.api.Page;
import network.superblock.api.superblock.BlockProof;
import network.superblock.api.superblock.SettlementReport;
import network.superblock.api.superblock.SuperblockReport;
import network.superblock.api.superblock.SuperblockSummary;
import network.superblock.ethereum.ChainId;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;

/** Calls superblock-service. A superblock's name is its number, its 0x-hash or {@code latest}. */
@HttpExchange("/api/v1")
public interface SuperblockApi {

  /** Returns a superblock with its blocks and xTs. */
  @GetExchange("/superblocks/{name}")
  SuperblockReport get(@PathVariable String name);

  /** Lists the superblocks, newest first, with those that were rolled back. */
  @GetExchange("/superblocks")
  Page<SuperblockSummary> list(
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor);

  /** Proves that a superblock holds a rollup's block. */
  @GetExchange("/superblocks/{name}/proofs/{chain}")
  BlockProof proof(@PathVariable String name, @PathVariable ChainId chain);

  /** Returns the status of superblock publishing to L1. */
  @GetExchange("/settlement")
  SettlementReport settlement();
}
