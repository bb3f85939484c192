// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IMailbox} from "../src/mailbox/IMailbox.sol";

/// @title A ping that conflicts with every other one in its bundle.
/// @notice It sends a shared counter and then waits for the response. See docs/apps/production.md.
contract NumberedPing {
  IMailbox public immutable mailbox;
  uint256 public count;

  constructor(IMailbox mailbox_) {
    mailbox = mailbox_;
  }

  /// @notice Works like PingPong.ping, and puts the next number into the message.
  function ping(uint256 peerChain, address peer, uint256 sessionId, bytes calldata data)
    external
    returns (bytes memory response)
  {
    mailbox.write(peerChain, peer, sessionId, "PING", abi.encodePacked(++count, data));
    response = mailbox.read(peerChain, peer, sessionId, "PONG");
  }
}
