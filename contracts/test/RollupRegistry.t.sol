// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";
import {RollupRegistry} from "../src/l1/RollupRegistry.sol";
import {InvariantTest, vm} from "./Vm.sol";

uint256 constant CHAINS = 4;
uint256 constant ROLES = 5;
uint160 constant KEYS = 3;
address constant ADMIN = address(0xad);

function registration(uint256 chainId, address sequencer) pure returns (bytes memory) {
    RollupRegistry.RollupKind kind = RollupRegistry.RollupKind.OpStack;
    return abi.encodeCall(
        RollupRegistry.register,
        (RollupRegistry.Rollup(chainId, kind, ADMIN, 1, "anchor", sequencer, address(1), address(2), "url", 1, false))
    );
}

/// @notice Owns a registry, changes it in any order, and predicts which changes succeed.
contract RegistryOwner {
    RollupRegistry public immutable registry = new RollupRegistry(address(this), keccak256("mailbox"));

    uint256[] public order;
    uint256 public registered;
    uint256 public keys;
    mapping(uint256 chainId => bool) public isActive;
    mapping(uint256 chainId => address) public sequencerOf;
    mapping(RollupRegistry.PublisherRole => mapping(address => bool)) public maySign;

    function register(uint256 chainId, address sequencer) external {
        chainId %= CHAINS + 1;
        bool isValid = chainId != 0 && sequencer != address(0) && !isActive[chainId];
        if (!_expect(isValid, registration(chainId, sequencer))) return;
        if (sequencerOf[chainId] == address(0)) {
            order.push(chainId);
            registered++;
        }
        isActive[chainId] = true;
        sequencerOf[chainId] = sequencer;
    }

    function setKeys(uint256 chainId, address sequencer, bool asAdmin) external {
        chainId %= CHAINS + 1;
        bytes memory call = abi.encodeCall(RollupRegistry.setKeys, (chainId, sequencer, address(1)));
        if (asAdmin) vm.prank(ADMIN);
        if (_expect(asAdmin && isActive[chainId] && sequencer != address(0), call)) sequencerOf[chainId] = sequencer;
    }

    function deactivate(uint256 chainId, bool asAdmin) external {
        chainId %= CHAINS + 1;
        if (asAdmin) vm.prank(ADMIN);
        _expect(isActive[chainId], abi.encodeCall(RollupRegistry.deactivate, (chainId)));
        isActive[chainId] = false;
    }

    function changeKey(uint8 roleNumber, uint160 keyNumber, bool adds) external {
        RollupRegistry.PublisherRole role = RollupRegistry.PublisherRole(roleNumber % ROLES);
        address key = address(keyNumber % KEYS);
        bytes memory call = adds
            ? abi.encodeCall(RollupRegistry.addPublisherKey, (role, key))
            : abi.encodeCall(RollupRegistry.removePublisherKey, (role, key));
        if (!_expect(key != address(0) && maySign[role][key] != adds, call)) return;
        maySign[role][key] = adds;
        keys = adds ? keys + 1 : keys - 1;
    }

    function _expect(bool isValid, bytes memory call) private returns (bool succeeded) {
        (succeeded,) = address(registry).call(call);
        vm.assertEq(succeeded, isValid);
    }
}

contract RollupRegistryTest is InvariantTest {
    RegistryOwner private owner;
    RollupRegistry private registry;

    function setUp() external {
        owner = new RegistryOwner();
        registry = owner.registry();
        target = address(owner);
    }

    function invariant_ListsEachRollupOnceInTheOrderOfRegistration() external view {
        RollupRegistry.Rollup[] memory all = registry.rollups();
        vm.assertEq(all.length, owner.registered());
        for (uint256 i = 0; i < all.length; i++) {
            vm.assertEq(all[i].chainId, owner.order(i));
            vm.assertEq(all[i].active, owner.isActive(all[i].chainId));
            vm.assertEq(all[i].sequencer, owner.sequencerOf(all[i].chainId));
        }
    }

    function invariant_ListsExactlyTheKeysThatMaySign() external view {
        RollupRegistry.PublisherKey[] memory all = registry.publisherKeys();
        vm.assertEq(all.length, owner.keys());
        for (uint256 i = 0; i < all.length; i++) {
            vm.assertEq(owner.maySign(all[i].role, all[i].key), true);
            vm.assertEq(registry.isPublisherKey(all[i].role, all[i].key), true);
        }
    }

    function testFuzz_TakesExactlyTheChainIdsThatJavaScriptCanHold(uint256 chainId, uint8 shift) external {
        chainId >>= shift;
        vm.prank(address(owner));
        (bool succeeded,) = address(registry).call(registration(chainId, address(3)));
        vm.assertEq(succeeded, chainId != 0 && chainId < 2 ** 53);
    }

    function testFuzz_AStrangerNeitherChangesKeysNorTakesARollupOut(address stranger) external {
        vm.assume(stranger != ADMIN && stranger != address(owner));
        owner.register(1, address(3));
        bytes[3] memory calls = [
            abi.encodeCall(RollupRegistry.transferAdmin, (1, stranger)),
            abi.encodeCall(RollupRegistry.setKeys, (1, stranger, stranger)),
            abi.encodeCall(RollupRegistry.deactivate, (1))
        ];

        for (uint256 i = 0; i < calls.length; i++) {
            vm.prank(stranger);
            (, bytes memory response) = address(registry).call(calls[i]);
            vm.assertEq(response, abi.encodeWithSelector(RollupRegistry.NotAdmin.selector, 1, stranger));
        }
    }

    function test_AnAdminsSuccessorMustAcceptBeforeTheRollupLeaves() external {
        owner.register(1, address(3));
        vm.prank(ADMIN);
        registry.transferAdmin(1, address(this));
        vm.assertEq(registry.rollup(1).admin, ADMIN);
        registry.acceptAdmin(1);
        vm.assertEq(registry.rollup(1).admin, address(this));

        registry.transferAdmin(1, address(this));
        registry.deactivate(1);
        vm.prank(address(owner));
        (bool isBack,) = address(registry).call(registration(1, address(3)));
        vm.assertEq(isBack, true);
        vm.expectPartialRevert(RollupRegistry.NotPendingAdmin.selector);
        registry.acceptAdmin(1);
    }

    function testFuzz_OnlyTheOwnerChangesIt(address stranger) external {
        vm.assume(stranger != address(owner));
        RollupRegistry.PublisherRole role = RollupRegistry.PublisherRole.SlotService;
        bytes[8] memory calls = [
            registration(1, stranger),
            abi.encodeCall(RollupRegistry.setEndpoint, (1, "url")),
            abi.encodeCall(RollupRegistry.waiveVerification, (1, true)),
            abi.encodeCall(RollupRegistry.haltXts, (true)),
            abi.encodeCall(RollupRegistry.addPublisherKey, (role, stranger)),
            abi.encodeCall(RollupRegistry.removePublisherKey, (role, stranger)),
            abi.encodeCall(Ownable.transferOwnership, (stranger)),
            abi.encodeCall(Ownable.renounceOwnership, ())
        ];

        for (uint256 i = 0; i < calls.length; i++) {
            vm.prank(stranger);
            (, bytes memory response) = address(registry).call(calls[i]);
            vm.assertEq(response, abi.encodeWithSelector(Ownable.OwnableUnauthorizedAccount.selector, stranger));
        }
    }
}
