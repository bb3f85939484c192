// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IMailbox} from "../src/mailbox/IMailbox.sol";

/// @title A ping that is valid only in the block for which its rollup has voted.
contract StampedPing {
  IMailbox public immutable mailbox;

  constructor(IMailbox mailbox_) {
    mailbox = mailbox_;
  }

  /// @notice Works like PingPong.ping, and puts the block's time and number into the message.
  function ping(uint256 peerChain, address peer, uint256 sessionId, bytes calldata data)
    external
    returns (bytes memory response)
  {
    bytes memory stamped = abi.encodePacked(block.timestamp, block.number, data);
    mailbox.write(peerChain, peer, sessionId, "PING", stamped);
    response = mailbox.read(peerChain, peer, sessionId, "PONG");
  }
}
