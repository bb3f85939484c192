// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Mailbox} from "../src/mailbox/Mailbox.sol";
import {CHAIN_A, CHAIN_B, Coordinator, noise, activeMailbox} from "./Coordinator.sol";
import {vm} from "./Vm.sol";

/// @dev Each call is a transaction of its own here, because an SSTORE's price depends on the transaction's start.
/// forge-config: default.isolate = true
/// forge-config: default.fuzz.runs = 64
contract MailboxGasTest {
    using Coordinator for Mailbox;

    Mailbox private mailbox = activeMailbox();

    function setUp() external {
        vm.chainId(CHAIN_B);
        // The first xT with a chain pays for new slots, once in the life of a rollup.
        _runXt("");
    }

    function testFuzz_NoXtChangesWhatALaterOneCosts(uint16 ownSize, uint8 ownSeed, uint16 otherSize, uint8 otherSeed)
        external
    {
        bytes memory own = noise(ownSize % 1_500, ownSeed);
        bytes memory gasBefore = _runXt(own);
        vm.assertEq(_runXt(own), gasBefore);

        _runXt(noise(otherSize % 3_000, otherSeed));
        vm.assertEq(_runXt(own), gasBefore);
    }

    /// @dev Returns the gas of `begin`, `read` and `write`.
    function _runXt(bytes memory data) private returns (bytes memory) {
        Mailbox.Message[] memory messages = new Mailbox.Message[](1);
        messages[0] = Mailbox.Message(CHAIN_A, address(this), address(this), 1, "M", data);
        mailbox.open("xT", CHAIN_A, messages);
        bytes memory gas = _lastGas();
        mailbox.read(CHAIN_A, address(this), 1, "M");
        gas = bytes.concat(gas, _lastGas());
        mailbox.write(CHAIN_A, address(this), 1, "M", data);
        return bytes.concat(gas, _lastGas());
    }

    function _lastGas() private view returns (bytes memory) {
        (, uint64 used,, int64 refunded) = vm.lastCallGas();
        require(used > 21_000, "the call was not a transaction of its own");
        return abi.encodePacked(used, refunded);
    }
}
