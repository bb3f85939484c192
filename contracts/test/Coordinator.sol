// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Mailbox} from "../src/mailbox/Mailbox.sol";
import {vm} from "./Vm.sol";

uint256 constant CHAIN_A = 77777;
uint256 constant CHAIN_B = 88888;
address constant COORDINATOR = address(0xc0);

// The relayer looks for this text, so the tests spell it out.
bytes constant CLOSED = abi.encodeWithSignature(
    "Error(string)", "Superblock: this call crosses rollups. Use the network's wallet RPC or its SDK"
);

/// @notice Creates a mailbox whose owner and admin is the calling contract.
function activeMailbox() returns (Mailbox mailbox) {
    address self;
    assembly ("memory-safe") {
        self := address()
    }
    mailbox = new Mailbox(self);
    mailbox.activate(COORDINATOR, "");
}

/// @notice Sends the coordinator's transactions.
library Coordinator {
    function open(Mailbox mailbox, bytes32 xtId, uint256[] memory partners, Mailbox.Message[] memory messages)
        internal
    {
        uint256 number = vm.getBlockNumber();
        vm.prank(COORDINATOR, COORDINATOR);
        mailbox.begin(number, xtId, partners, messages);
    }

    function open(Mailbox mailbox, bytes32 xtId, uint256 partner, Mailbox.Message[] memory messages) internal {
        uint256[] memory partners = new uint256[](1);
        partners[0] = partner;
        open(mailbox, xtId, partners, messages);
    }

    /// @dev Names no partner, so the roots show only the messages.
    function open(Mailbox mailbox, Mailbox.Message[] memory messages) internal {
        open(mailbox, "xT", new uint256[](0), messages);
    }

    function open(Mailbox mailbox, Mailbox.Message memory message) internal {
        Mailbox.Message[] memory messages = new Mailbox.Message[](1);
        messages[0] = message;
        open(mailbox, messages);
    }

    function open(Mailbox mailbox) internal {
        open(mailbox, new Mailbox.Message[](0));
    }

    function close(Mailbox mailbox) internal {
        vm.prank(COORDINATOR, COORDINATOR);
        mailbox.end();
    }
}

/// @notice Returns bytes that depend on the seed. Every fourth seed gives zeros, which storage treats differently.
function noise(uint256 size, uint256 seed) pure returns (bytes memory data) {
    data = new bytes(size);
    if (seed % 4 == 0) return data;
    for (uint256 i = 0; i < size; i += 32) {
        bytes32 word = keccak256(abi.encode(seed, i));
        assembly ("memory-safe") {
            mstore(add(add(data, 32), i), word)
        }
    }
}
