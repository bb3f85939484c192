package network.superblock.simulator.ethereum;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;

/** What a scripted contract can do. */
public sealed interface Op {

  record Write(ChainId to, Bytes label, Bytes data) implements Op {}

  /** Writes the number of the block in which it is executed. */
  record WriteHeight(ChainId to, Bytes label) implements Op {}

  /** Raises a counter that all users share, and writes its value. */
  record WriteCount(ChainId to, Bytes label) implements Op {}

  /** Reverts if the message is not there. */
  record Read(ChainId from, Bytes label) implements Op {}

  /** Reads a number, and sets the shared counter to it. */
  record ReadCount(ChainId from, Bytes label) implements Op {}

  /** Reverts as a read does that finds no message, whether it is there or not. */
  record FakeMissingMessage(ChainId from, Bytes label) implements Op {}

  /** Writes the hash of the peer's message, or of nothing, so two such legs never agree. */
  record Echo(ChainId peer, Bytes label) implements Op {}

  record Revert() implements Op {}

  /**
   * Raises the shared counter and logs it. It needs no mailbox, so a local transaction can do it
   * too.
   */
  record Count() implements Op {}

  /** Raises the shared counter without a log. */
  record CountQuietly() implements Op {}

  /** Makes each trial outlast its block, for half a minute from the first one. */
  record Stall() implements Op {}

  /** Computes for so many milliseconds. The transaction uses only the gas that this takes. */
  record Work(int millis) implements Op {}

  /** Makes the transaction invalid, because its sender cannot pay for it. */
  record Overspend() implements Op {}

  /** Tells a plan from a block, and does {@code op} only in a block. */
  record InBlock(Op op) implements Op {}

  /** Tells a plan from a block, and does {@code op} only in a plan. */
  record InPlan(Op op) implements Op {}

  /** Does {@code op} unless the leg is the first of its block. */
  record UnlessFirst(Op op) implements Op {}

  /** Takes so many of the sender's tokens away and writes their number to the other chain. */
  record Burn(ChainId to, Bytes label, long tokens) implements Op {}

  /** Reads how many tokens were burned on the other chain, and gives them to the sender. */
  record Mint(ChainId from, Bytes label) implements Op {}

  /** Does {@code op} with the tokens of a contract, instead of the sender's. */
  record As(Address contract, Op op) implements Op {}

  /**
   * Reverts if the chain has minted over so many tokens more than it has burned. It stands for an
   * hourly limit, which hardly refills within a history.
   */
  record LimitInflow(long tokens) implements Op {}
}
