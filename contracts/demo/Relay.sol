// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Strings} from "@openzeppelin/contracts/utils/Strings.sol";
import {IMailbox} from "../src/mailbox/IMailbox.sol";

/// @title Sends a message back and forth between two chains as often as asked.
/// @notice send and receiveAll only write or only read, so tests can build faulty xTs: a write that
/// nobody reads, a read that nobody wrote, reads in another order than the writes.
contract Relay {
    event Relayed(uint256 indexed peerChain, uint256 indexed sessionId, bytes carried);
    event Received(uint256 indexed peerChain, uint256 indexed sessionId, bytes label, bytes data);

    IMailbox public immutable mailbox;

    constructor(IMailbox mailbox_) {
        mailbox = mailbox_;
    }

    /// @notice Runs this chain's side of a sequence of hops. Hop n is one message with the label n: the leader writes
    /// odd hops and reads even hops, and the follower does the opposite. The payload of hop n depends on hop n-1, so
    /// neither side can run ahead.
    /// @param data the payload of the leader's first hop, before its label is appended; ignored for the follower
    function relay(
        uint256 peerChain,
        address peer,
        uint256 sessionId,
        uint256 hops,
        bool leads,
        bytes calldata data
    ) external returns (bytes memory carried) {
        carried = data;
        for (uint256 hop = 1; hop <= hops; hop++) {
            bytes memory label = bytes(Strings.toString(hop));
            bool writes = (hop % 2 == 1) == leads;
            if (writes) {
                carried = bytes.concat(carried, "/", label);
                mailbox.write(peerChain, peer, sessionId, label, carried);
            } else {
                carried = mailbox.read(peerChain, peer, sessionId, label);
            }
        }
        emit Relayed(peerChain, sessionId, carried);
    }

    /// @notice Writes one message for each label, in order, all with the same data.
    function send(
        uint256 peerChain,
        address peer,
        uint256 sessionId,
        bytes[] calldata labels,
        bytes calldata data
    ) external {
        for (uint256 i = 0; i < labels.length; i++) {
            mailbox.write(peerChain, peer, sessionId, labels[i], data);
        }
    }

    /// @notice Reads one message for each label, in order.
    function receiveAll(
        uint256 peerChain,
        address peer,
        uint256 sessionId,
        bytes[] calldata labels
    ) external {
        for (uint256 i = 0; i < labels.length; i++) {
            bytes memory data = mailbox.read(peerChain, peer, sessionId, labels[i]);
            emit Received(peerChain, sessionId, labels[i], data);
        }
    }
}
