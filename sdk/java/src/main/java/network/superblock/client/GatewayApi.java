package network.superblock.client;

import java.util.List;
import network.superblock.api.Page;
import network.superblock.api.gateway.CommitmentView;
import network.superblock.api.gateway.HeadView;
import network.superblock.api.gateway.PeerView;
import network.superblock.api.gateway.PublishRequest;
import network.superblock.api.gateway.PublishResponse;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;

/** Calls a gateway of the preconfirmation network. */
@HttpExchange("/api/v1")
public interface GatewayApi {

  /** Lists the connected peers. */
  @GetExchange("/peers")
  List<PeerView> peers();

  /** Returns the head of a rollup's preconfirmed chain, as far as the gateway knows it. */
  @GetExchange("/chains/{chain}/head")
  HeadView head(@PathVariable ChainId chain);

  /** Lists one signed preconfirmation for each block, starting at block number {@code from}. */
  @GetExchange("/chains/{chain}/commitments")
  Page<CommitmentView> commitments(
      @PathVariable ChainId chain,
      @RequestParam long from,
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor);

  /** Returns a signed preconfirmation by its hash. */
  @GetExchange("/chains/{chain}/commitments/{hash}")
  CommitmentView commitment(@PathVariable ChainId chain, @PathVariable Hash32 hash);

  /** Returns a preconfirmation's transaction list by its hash, in the gossip encoding. */
  @GetExchange(url = "/chains/{chain}/txlists/{hash}", accept = "application/octet-stream")
  byte[] txList(@PathVariable ChainId chain, @PathVariable Hash32 hash);

  /** Validates, stores and gossips a preconfirmation commitment, its transaction list, or both. */
  @PostExchange("/chains/{chain}/preconfirmations")
  PublishResponse publish(@PathVariable ChainId chain, @RequestBody PublishRequest publication);
}
