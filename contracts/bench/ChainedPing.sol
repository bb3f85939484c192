// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IMailbox} from "../src/mailbox/IMailbox.sol";

/// @title A ping that depends on the response to the previous ping.
/// @notice Two such pings cannot share a round of messages. See docs/apps/production.md.
contract ChainedPing {
  IMailbox public immutable mailbox;
  bytes32 public lastResponse;

  constructor(IMailbox mailbox_) {
    mailbox = mailbox_;
  }

  /// @notice Works like PingPong.ping, and includes the previous response in the message.
  function ping(uint256 peerChain, address peer, uint256 sessionId, bytes calldata data) external {
    mailbox.write(peerChain, peer, sessionId, "PING", abi.encodePacked(lastResponse, data));
    lastResponse = bytes32(mailbox.read(peerChain, peer, sessionId, "PONG"));
  }

  /// @notice Works like PingPong.pong, and responds with a hash of the request.
  function pong(uint256 peerChain, address peer, uint256 sessionId, bytes calldata data) external {
    bytes memory request = mailbox.read(peerChain, peer, sessionId, "PING");
    mailbox.write(peerChain, peer, sessionId, "PONG", abi.encode(keccak256(abi.encode(request, data))));
  }
}
