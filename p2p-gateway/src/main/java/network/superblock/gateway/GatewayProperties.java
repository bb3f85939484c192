package network.superblock.gateway;

import jakarta.validation.Valid;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.libp2p.HostConfig;
import network.superblock.libp2p.gossip.api.GossipConfig;
import network.superblock.libp2p.peer.Multiaddr;
import network.superblock.libp2p.swarm.SwarmConfig;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.lookahead.FixedLookahead;
import network.superblock.preconfirmation.lookahead.FollowedLookahead;
import network.superblock.preconfirmation.lookahead.Lookahead;
import network.superblock.preconfirmation.lookahead.ScheduleSource;
import network.superblock.preconfirmation.signature.SigningDomain;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * The gateway's settings.
 *
 * @param listen TCP addresses to listen on
 * @param announce addresses to advertise to peers instead, as behind a load balancer
 * @param peers static peers and bootnodes, as multiaddrs; {@code /p2p/} pins the identity
 * @param identityFile the libp2p private key file; created at first start, one per replica
 * @param ban how long a peer stays banned
 * @param readyPeers the connected peers required for readiness; by default 1 if peers are
 *     configured
 * @param chains the chains whose preconfirmations the gateway relays
 */
@Validated
@ConfigurationProperties("gateway")
public record GatewayProperties(
    @DefaultValue("/ip4/0.0.0.0/tcp/9000") List<String> listen,
    @DefaultValue List<String> announce,
    @DefaultValue List<String> peers,
    @DefaultValue("p2p-identity.key") Path identityFile,
    @DefaultValue("5m") @DurationMin(nanos = 1) Duration ban,
    @Nullable Integer readyPeers,
    @DefaultValue @NotEmpty List<@Valid Chain> chains) {

  /**
   * The settings of one chain. It needs either {@code signers} or a {@code schedule}.
   *
   * @param id the chain ID
   * @param slasher the slashing contract that commitments must reference
   * @param domain the domain separator for signatures, 32 characters
   * @param storage where commitments and transaction lists are stored
   * @param genesis the start of the first slot, in Unix seconds; required with {@code signers}
   * @param slotSeconds the length of a slot
   * @param signers the signers, assigned to slots round-robin
   * @param schedule the URL of a signer schedule; libs/preconfirmation/README.md describes its
   *     format
   * @param confirmed the last settled block when the gateway first joins the chain
   * @param publish whether this gateway gossips the Kafka records of the chain's sequencers
   */
  public record Chain(
      long id,
      @NotNull Address slasher,
      @DefaultValue("TAIKO_PRECONF_DOMAIN_PLACEHOLDER") String domain,
      @DefaultValue("POSTGRES") SdkConfig.StorageKind storage,
      @Nullable Long genesis,
      @DefaultValue("12") long slotSeconds,
      @DefaultValue List<Address> signers,
      @Nullable URI schedule,
      @DefaultValue("0") long confirmed,
      @DefaultValue("true") boolean publish) {

    public Chain {
      if (signers.isEmpty() == (schedule == null)) {
        throw new IllegalArgumentException(
            "chain " + id + " of gateway.chains needs either signers or a schedule");
      }
    }

    /** Returns who may sign preconfirmations in each slot: a fixed rotation, or one from a URL. */
    Lookahead lookahead() {
      return schedule == null ? fixed() : FollowedLookahead.follow(ScheduleSource.at(schedule));
    }

    private void check() {
      config();
      if (schedule == null) {
        fixed();
      } else {
        ScheduleSource.at(schedule);
      }
    }

    private Lookahead fixed() {
      if (genesis == null) {
        throw new IllegalArgumentException(
            "chain "
                + id
                + " of gateway.chains needs a genesis: its network's, in seconds since 1970");
      }
      return new FixedLookahead(genesis, slotSeconds, signers);
    }

    SdkConfig config() {
      var settings = new SdkConfig.Builder();
      settings.domain = SigningDomain.ofText(domain);
      settings.storage = storage;
      return settings.build(new ChainId(id), slasher);
    }
  }

  public GatewayProperties {
    if (chains.stream().map(Chain::id).distinct().count() != chains.size()) {
      throw new IllegalArgumentException("gateway.chains names a chain twice");
    }
    chains.forEach(Chain::check);
  }

  int minPeers() {
    return readyPeers == null ? Math.min(peers.size(), 1) : readyPeers;
  }

  HostConfig host() {
    return new HostConfig(
        listen.stream().map(Multiaddr::parse).toList(),
        announce.stream().map(Multiaddr::parse).toList(),
        peers.stream().map(Multiaddr::parse).toList(),
        SwarmConfig.DEFAULT,
        GossipConfig.DEFAULT);
  }
}
