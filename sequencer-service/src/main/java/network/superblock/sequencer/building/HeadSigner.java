package network.superblock.sequencer.building;

import java.util.List;
import java.util.Optional;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.l1.RegistryReader;
import network.superblock.ethereum.signature.Signer;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.superblock.HeadDomain;
import network.superblock.service.kafka.OutgoingMessage;
import org.springframework.stereotype.Component;

/**
 * Signs the heads of the blocks that the sequencer sends. A block that is sent again is signed
 * again, so it has the key that is in force then. See docs/spec/settlement.md, "Signed heads".
 */
@Component
public final class HeadSigner {

  private final HeadDomain domain;
  private final Signer signer;
  private final Optional<MailboxRootsReader> roots;

  /**
   * Creates the signer of the rollup's blocks.
   *
   * @param registry lists the other rollups. If it is empty, block signatures do not cover the
   *     mailbox's message roots, which are stored per rollup
   */
  HeadSigner(
      NetworkId network,
      Signer signer,
      ExecutionClient client,
      CoordinatorAccount coordinator,
      Optional<RegistryReader> registry) {
    this.domain = new HeadDomain(network);
    this.signer = signer;
    this.roots =
        registry.map(l1 ->
            new MailboxRootsReader(
                client,
                coordinator.mailbox(),
                () -> List.copyOf(l1.finalized().rollups().keySet())));
  }

  /**
   * Signs the blocks among these outgoing Kafka messages. It waits for the execution client and for
   * a remote signer, so the sequencer's loop must not call it.
   *
   * @throws network.superblock.service.lifecycle.UnavailableException if a remote signer is down
   */
  public List<OutgoingMessage> signed(List<OutgoingMessage> messages) {
    return messages.stream()
        .map(each ->
            each.message() instanceof L2Block block
                ? new OutgoingMessage(each.topic(), each.term(), signed(block))
                : each)
        .toList();
  }

  private L2Block signed(L2Block block) {
    var mailbox = roots.flatMap(reader -> reader.after(BlockBuilder.payload(block).header()));
    return domain.sign(block, mailbox.orElse(HeadSignature.UNKNOWN_ROOTS), signer);
  }
}
