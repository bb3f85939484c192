package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.PING_PONG;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/** Calls of the demo contract PingPong, in which each side needs the other's message. */
public final class PingPongContract {

  private PingPongContract() {}

  public static Bytes creation(Address mailbox) {
    return PING_PONG.creation(mailbox);
  }

  /** Encodes the demo call that writes a PING message to another rollup, then reads its PONG. */
  public static ContractCall<Bytes> ping(ChainId chain, Address peer, Hash32 session, Bytes data) {
    return PING_PONG.query(AbiValues::bytes, "ping", chain, peer, session, data);
  }

  /** Encodes the demo call that reads another rollup's PING message, then writes a PONG. */
  public static ContractCall<Bytes> pong(ChainId chain, Address peer, Hash32 session, Bytes data) {
    return PING_PONG.query(AbiValues::bytes, "pong", chain, peer, session, data);
  }
}
