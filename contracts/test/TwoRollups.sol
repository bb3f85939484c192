// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {CallRouter} from "../src/calls/CallRouter.sol";
import {IMailbox} from "../src/mailbox/IMailbox.sol";
import {Mailbox} from "../src/mailbox/Mailbox.sol";
import {activeMailbox, CHAIN_A, CHAIN_B, Coordinator} from "./Coordinator.sol";
import {lastGas, Vm, vm} from "./Vm.sol";

/// @notice Runs xTs as two sequencers do: each leg runs again whenever the other one has written more.
/// @dev Both rollups share one state and differ in their chain id, so apps need different addresses on each.
/// The router counts in transient storage, so a test contract must set `isolate`.
abstract contract TwoRollups {
    using Coordinator for Mailbox;

    struct Leg {
        address from;
        address to;
        bytes data;
    }

    /// @param output the return data or the revert data
    struct Run {
        bool success;
        bytes output;
        Mailbox.Message[] written;
        uint256 beginGas;
        uint256 gas;
    }

    Mailbox internal mailbox;
    CallRouter internal router;

    function _deployRouter() internal {
        vm.chainId(CHAIN_A);
        mailbox = activeMailbox();
        router = new CallRouter(mailbox);
    }

    /// @dev An xT that does not commit leaves no trace.
    function _xt(Leg memory onA, Leg memory onB) internal returns (bool commits, Run memory a, Run memory b) {
        while (true) {
            uint256 state = vm.snapshotState();
            uint256 known = a.written.length + b.written.length;
            a = _run(CHAIN_A, onA, b.written);
            b = _run(CHAIN_B, onB, a.written);
            commits = a.success && b.success && _hasReadAll(CHAIN_A, CHAIN_B) && _hasReadAll(CHAIN_B, CHAIN_A);
            if (!commits) vm.revertToState(state);
            vm.chainId(CHAIN_A);
            if (commits || a.written.length + b.written.length == known) return (commits, a, b);
        }
    }

    function _commit(Leg memory onA, Leg memory onB) internal returns (bytes memory resultOnA) {
        (bool commits, Run memory a,) = _xt(onA, onB);
        require(commits, "the xT aborted");
        return a.output;
    }

    function _abortOnA(Leg memory onA, Leg memory onB, bytes memory reason) internal {
        (, Run memory a,) = _xt(onA, onB);
        vm.assertEq(a.success, false);
        vm.assertEq(a.output, reason);
    }

    function _abortOnB(Leg memory onA, Leg memory onB, bytes memory reason) internal {
        (,, Run memory b) = _xt(onA, onB);
        vm.assertEq(b.success, false);
        vm.assertEq(b.output, reason);
    }

    function _serve(uint256 caller, uint256 calls) internal view returns (Leg memory) {
        return Leg(address(0x5e), address(router), abi.encodeCall(router.serve, (_times(caller, calls))));
    }

    function _runViews(bytes[] memory requests) internal view returns (Leg memory) {
        return Leg(address(0x5e), address(router), abi.encodeCall(router.runViews, (CHAIN_A, requests)));
    }

    function _readViewResults(bytes[] memory requests) internal view returns (Leg memory) {
        return Leg(address(0x5e), address(router), abi.encodeCall(router.readViewResults, (requests)));
    }

    function _times(uint256 caller, uint256 calls) internal pure returns (uint256[] memory callers) {
        callers = new uint256[](calls);
        for (uint256 i = 0; i < calls; i++) callers[i] = caller;
    }

    /// @dev It compares the roots, because forge's logs also show a read that was reverted and caught.
    function _hasReadAll(uint256 reader, uint256 writer) private view returns (bool) {
        return mailbox.inboxRoot(writer) == mailbox.outboxRoot(reader);
    }

    function _run(uint256 chain, Leg memory leg, Mailbox.Message[] memory inbox) internal returns (Run memory run) {
        vm.chainId(chain);
        mailbox.open(keccak256("xT"), chain == CHAIN_A ? CHAIN_B : CHAIN_A, inbox);
        run.beginGas = lastGas();
        vm.recordLogs();
        vm.prank(leg.from);
        (run.success, run.output) = leg.to.call(leg.data);
        run.gas = lastGas();
        // Forge also records the logs of a call that reverted.
        Vm.Log[] memory logs = vm.getRecordedLogs();
        Mailbox.Message[] memory written = new Mailbox.Message[](logs.length);
        uint256 count = 0;
        for (uint256 i = 0; i < logs.length; i++) {
            if (logs[i].topics[0] == IMailbox.MessageWritten.selector) written[count++] = _message(chain, logs[i]);
        }
        assembly ("memory-safe") {
            mstore(written, count)
        }
        run.written = written;
    }

    function _message(uint256 source, Vm.Log memory log) private pure returns (Mailbox.Message memory message) {
        message.chainMessageSender = source;
        message.sender = address(uint160(uint256(log.topics[3])));
        (message.receiver, message.sessionId, message.label, message.data) =
            abi.decode(log.data, (address, uint256, bytes, bytes));
    }
}
