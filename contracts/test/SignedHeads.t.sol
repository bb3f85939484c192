// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {SuperblockSettlement} from "../src/l1/SuperblockSettlement.sol";
import {SignedHeads} from "./SignedHeads.sol";
import {Vm, vm} from "./Vm.sol";

/// @notice The publisher cannot invent a head, and a rollup cannot make `publish` revert.
contract SignedHeadsTest is SignedHeads {
    function setUp() external {
        deploy(2);
    }

    function test_EmitsEachHeadWithItsSignature() external {
        SuperblockSettlement.Publication memory next = publication(2, 5);

        Vm.Log[] memory logs = publish(next);

        vm.assertEq(logs.length, 3);
        SuperblockSettlement.SignedHead memory head = next.heads[1];
        vm.assertEq(logs[1].topics[0], SuperblockSettlement.HeadSettled.selector);
        vm.assertEq(uint256(logs[1].topics[1]), 1);
        vm.assertEq(uint256(logs[1].topics[2]), 2);
        vm.assertEq(logs[1].data, abi.encode(5, head.hash, head.mailboxRoots, 3, head.r, head.vs));
        vm.assertEq(settlement.signerOf(head), vm.addr(2));
    }

    function testFuzz_RefusesAHeadThatThePublisherChanged(uint8 field) external {
        SuperblockSettlement.SignedHead[] memory heads = publication(2, 5).heads;
        field %= 8;
        if (field == 0) heads[0].chainId = 2;
        if (field == 1) heads[0].number++;
        if (field == 2) heads[0].hash = "invented";
        if (field == 3) heads[0].mailboxRoots = 0;
        if (field == 4) heads[0].rewinds++;
        if (field == 5) heads[0] = signed(1, 5, 2);
        if (field == 6) heads[0] = signed(3, 5, 3);
        if (field == 7) (heads[0].r, heads[0].vs) = (0, 0);
        SuperblockSettlement.Publication memory next = publication(heads, 5);

        vm.expectRevert(
            abi.encodeWithSelector(SuperblockSettlement.HeadNotSigned.selector, heads[0].chainId, heads[0].number)
        );
        settlement.publish(next.header, heads);
    }

    function test_RefusesARootWithAHeadThatIsNotShown() external {
        SuperblockSettlement.Header memory header = publication(2, 5).header;
        SuperblockSettlement.SignedHead[] memory fewer = publication(1, 5).heads;

        vm.expectPartialRevert(SuperblockSettlement.BlocksRootMismatch.selector);
        settlement.publish(header, fewer);
        vm.expectPartialRevert(SuperblockSettlement.MissingField.selector);
        settlement.publish(header, new SuperblockSettlement.SignedHead[](0));
    }

    function test_RefusesTheHeadsOfAnotherNetwork() external {
        SuperblockSettlement other =
            new SuperblockSettlement(address(this), address(this), "genesis", registry, "other");
        SuperblockSettlement.Publication memory next = publication(2, 5);

        vm.expectPartialRevert(SuperblockSettlement.HeadNotSigned.selector);
        other.publish(next.header, next.heads);
    }

    /// @dev The rollup rotates its key, returns to an old one, leaves or comes back, and any time passes.
    function testFuzz_NoRollupStopsTheOthers(uint8[6] calldata moves, uint24[6] calldata pauses) external {
        SuperblockSettlement.Publication memory next = publication(2, 5);
        for (uint256 i = 0; i < moves.length; i++) {
            uint256 key = 1 + moves[i] % 4;
            if (!registry.rollup(1).active) register(1, key);
            else if (moves[i] > 200) registry.deactivate(1);
            else registry.setKeys(1, vm.addr(key), address(this));
            vm.warp(vm.getBlockTimestamp() + pauses[i]);
        }

        publish(next);

        vm.assertEq(proves(next, 1), true);
    }

    function test_AnOldKeySettlesForSevenDays() external {
        registry.setKeys(1, vm.addr(100), address(this));
        expiresAfterSevenDays();
    }

    function test_TheKeyOfARollupThatLeftSettlesForSevenDays() external {
        registry.deactivate(1);
        expiresAfterSevenDays();
    }

    function test_AKeyThatStaysWhileTheOthersChangeDoesNotExpire() external {
        registry.setKeys(1, vm.addr(1), address(1));
        vm.warp(vm.getBlockTimestamp() + 1000 days);
        SuperblockSettlement.Publication memory next = publication(2, 5);

        publish(next);

        vm.assertEq(proves(next, 0), true);
    }

    function test_RollsBackOnlyWhatWasPublishedInTheLastThreeDays() external {
        publish(publication(2, 5));
        vm.warp(vm.getBlockTimestamp() + 1);
        publish(publication(2, 6));
        vm.warp(vm.getBlockTimestamp() + 3 days);

        vm.expectPartialRevert(SuperblockSettlement.RollBackWindowClosed.selector);
        settlement.rollBack(0);
        settlement.rollBack(1);
        // One rollback after another gets no further.
        vm.expectPartialRevert(SuperblockSettlement.RollBackWindowClosed.selector);
        settlement.rollBack(0);
        // A publisher that halts there must still be able to start afresh.
        settlement.rollBack(1);
        vm.assertEq(settlement.rollBackCount(), 2);
    }

    function expiresAfterSevenDays() private {
        vm.warp(vm.getBlockTimestamp() + 7 days);
        SuperblockSettlement.Publication memory inTime = publication(2, 5);
        vm.assertEq(publish(inTime)[0].topics[0], SuperblockSettlement.HeadSettled.selector);

        vm.warp(vm.getBlockTimestamp() + 1);
        SuperblockSettlement.Publication memory late = publication(2, 6);
        Vm.Log[] memory logs = publish(late);

        vm.assertEq(logs.length, 3);
        vm.assertEq(logs[0].topics[0], SuperblockSettlement.HeadExpired.selector);
        vm.assertEq(proves(late, 0), false);
        vm.assertEq(proves(late, 1), true);
        vm.assertEq(proves(inTime, 0), true);
    }

    function publish(SuperblockSettlement.Publication memory next) private returns (Vm.Log[] memory) {
        vm.recordLogs();
        settlement.publish(next.header, next.heads);
        return vm.getRecordedLogs();
    }

    function proves(SuperblockSettlement.Publication memory pair, uint256 index) private view returns (bool) {
        bytes32[] memory proof = new bytes32[](1);
        proof[0] = leafOf(pair.heads[1 - index]);
        SuperblockSettlement.SignedHead memory head = pair.heads[index];
        return settlement.verifyL2Block(pair.header.number, head.chainId, head.number, head.hash, proof);
    }
}

/// @notice The gas of a transaction that publishes one superblock, as docs/operators/l1.md gives it.
contract PublishGasTest is SignedHeads {
    function setUp() external {
        deploy(200);
        // The very first superblock also pays for the contract's counters.
        SuperblockSettlement.Publication memory first = publication(1, 1);
        settlement.publish(first.header, first.heads);
    }

    function test_TwoRollups() external {
        vm.assertEq(gasOf(2), 150_000);
    }

    function test_TwentyRollups() external {
        vm.assertEq(gasOf(20), 440_000);
    }

    function test_TwoHundredRollups() external {
        vm.assertEq(gasOf(200), 3_430_000);
    }

    /// @dev Returns the gas of the whole transaction, rounded up to ten thousands.
    function gasOf(uint256 rollups) private returns (uint256 gas) {
        SuperblockSettlement.Publication memory next = publication(rollups, 2);
        bytes memory input = abi.encodeCall(SuperblockSettlement.publish, (next.header, next.heads));
        address to = address(settlement);
        vm.cool(to);
        uint256 before = gasleft();
        (bool succeeded,) = to.call(input);
        gas = 21_000 + before - gasleft();
        vm.assertEq(succeeded, true);
        for (uint256 i = 0; i < input.length; i++) gas += input[i] == 0 ? 4 : 16;
        gas = (gas + 9_999) / 10_000 * 10_000;
    }
}
