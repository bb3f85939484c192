// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {SuperblockSettlement} from "../src/SuperblockSettlement.sol";
import {InvariantTest, vm} from "./Vm.sol";

bytes32 constant GENESIS = "genesis";

/// @dev A tree of one leaf has that leaf as its root. The L2 block's number is the superblock's slot.
function rootOf(uint256 slot) pure returns (bytes32) {
    return keccak256(bytes.concat(keccak256(abi.encode(1, slot, bytes32("block")))));
}

/// @notice Publishes good and bad superblocks and rolls back, in any order. It predicts which calls succeed.
contract Publisher {
    SuperblockSettlement public immutable settlement = new SuperblockSettlement(address(this), address(this), GENESIS);

    uint64 public head;
    uint64 public highest;
    uint64 public lastSlot;
    uint64 public rollBacks;
    mapping(uint64 number => bytes32) public hashOf;
    mapping(uint64 number => uint64) public slotOf;

    constructor() {
        hashOf[0] = GENESIS;
    }

    function publish(uint8 gap) external {
        SuperblockSettlement.Header memory header = next(gap);
        settlement.publish(header);
        head = header.number;
        if (head > highest) highest = head;
        lastSlot = header.slot;
        slotOf[head] = header.slot;
        hashOf[head] = keccak256(abi.encode(header));
    }

    /// @dev Breaks one rule. The good superblock before it in the batch must not stay either.
    function publishBadly(uint8 fault, uint64 other) external {
        SuperblockSettlement.Header[] memory batch = new SuperblockSettlement.Header[](2);
        batch[0] = next(0);
        batch[1] = SuperblockSettlement.Header(head + 2, lastSlot + 2, keccak256(abi.encode(batch[0])), 0, 0);
        if (fault % 3 == 0) batch[1].number = other == head + 2 ? head : other;
        if (fault % 3 == 1) batch[1].parentHash = hashOf[other % (head + 1)];
        if (fault % 3 == 2) batch[1].slot = other % (lastSlot + 2);
        (bool succeeded,) = address(settlement).call(abi.encodeCall(SuperblockSettlement.publishAll, (batch)));
        vm.assertEq(succeeded, false);
    }

    function rollBack(uint8 depth) external {
        uint64 lastValid = depth % 4 > head ? head + 1 : head - depth % 4;
        (bool succeeded,) = address(settlement).call(abi.encodeCall(SuperblockSettlement.rollBack, (lastValid)));
        vm.assertEq(succeeded, lastValid < head);
        if (!succeeded) return;
        head = lastValid;
        rollBacks++;
    }

    function next(uint8 gap) public view returns (SuperblockSettlement.Header memory) {
        uint64 slot = lastSlot + 1 + gap;
        return SuperblockSettlement.Header(head + 1, slot, hashOf[head], rootOf(slot), "xts");
    }
}

contract SuperblockSettlementTest is InvariantTest {
    Publisher private publisher;
    SuperblockSettlement private settlement;

    function setUp() external {
        publisher = new Publisher();
        settlement = publisher.settlement();
        target = address(publisher);
    }

    function invariant_TheHeadIsTheLastSuperblockThatWasNotRolledBack() external view {
        (uint64 number, bytes32 hash, uint64 slot) = settlement.head();
        vm.assertEq(number, publisher.head());
        vm.assertEq(hash, publisher.hashOf(number));
        vm.assertEq(slot, publisher.slotOf(number));
        vm.assertEq(settlement.lastSlot(), publisher.lastSlot());
        vm.assertEq(settlement.rollBackCount(), publisher.rollBacks());
    }

    function invariant_OnlyValidSuperblocksProveABlock() external view {
        for (uint64 number = 1; number <= publisher.highest(); number++) {
            bool proves = settlement.verifyL2Block(number, 1, publisher.slotOf(number), "block", new bytes32[](0));
            vm.assertEq(proves, number <= publisher.head());
        }
    }

    function testFuzz_NoProofShowsAnotherBlock(uint256 chainId, bytes32 blockHash, bytes32[] calldata proof) external {
        vm.assume(chainId != 1 || blockHash != "block");
        publisher.publish(0);

        vm.assertEq(settlement.verifyL2Block(1, chainId, 1, blockHash, proof), false);
    }

    function testFuzz_AStrangerChangesNothing(address stranger) external {
        vm.assume(stranger != address(publisher));
        publisher.publish(0);
        SuperblockSettlement.Header memory header = publisher.next(0);

        vm.expectPartialRevert(SuperblockSettlement.NotPublisher.selector);
        vm.prank(stranger);
        settlement.publish(header);

        vm.expectPartialRevert(SuperblockSettlement.NotSettlementAuthority.selector);
        vm.prank(stranger);
        settlement.rollBack(0);

        vm.expectPartialRevert(SuperblockSettlement.NotSettlementAuthority.selector);
        vm.prank(stranger);
        settlement.setPublisher(stranger);
    }
}
