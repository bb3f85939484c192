// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IMailbox} from "../src/mailbox/IMailbox.sol";

/// @title A contract that sends a ping from its constructor.
contract ConstructorPing {
  bytes public response;

  constructor(IMailbox mailbox, uint256 peerChain, address peer, uint256 sessionId) {
    mailbox.write(peerChain, peer, sessionId, "PING", "");
    response = mailbox.read(peerChain, peer, sessionId, "PONG");
  }
}
