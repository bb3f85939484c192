// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IMailbox} from "../src/mailbox/IMailbox.sol";
import {Mailbox} from "../src/mailbox/Mailbox.sol";
import {CHAIN_A, CHAIN_B, CLOSED, COORDINATOR, Coordinator, noise, activeMailbox} from "./Coordinator.sol";
import {InvariantTest, vm} from "./Vm.sol";

/// @notice Uses a mailbox in any order, and holds each result to a plain model of docs/spec/mailbox.md, "The mailbox".
contract MailboxModel {
    using Coordinator for Mailbox;

    uint256 private constant SESSIONS = 4;

    Mailbox public immutable mailbox = activeMailbox();
    bytes32 public inboxRoot;
    bytes32 public outboxRoot;

    bool private isOpen;
    uint256 private xt;
    uint256 private delivered;
    mapping(uint256 session => bytes32) private dataHash;
    mapping(uint256 xt => mapping(bytes32 key => bool)) private isUsed;
    mapping(uint256 xt => uint256 messages) private used;

    function begin(uint8 count, uint16 size, uint128 seed) external {
        vm.chainId(CHAIN_B);
        delivered = count % (SESSIONS + 1);
        Mailbox.Message[] memory messages = new Mailbox.Message[](delivered);
        for (uint256 i = 0; i < delivered; i++) {
            bytes memory data = noise(size % 700, seed + i);
            dataHash[i] = keccak256(data);
            messages[i] = Mailbox.Message(CHAIN_A, address(this), address(this), i, "M", data);
        }
        mailbox.open(bytes32(++xt), CHAIN_A, messages);
        inboxRoot = keccak256(abi.encode(inboxRoot, xt));
        outboxRoot = keccak256(abi.encode(outboxRoot, xt));
        isOpen = true;
    }

    /// @dev A block closes the mailbox with or without `end`.
    function close(bool callsEnd) external {
        if (callsEnd && isOpen) mailbox.close();
        else vm.roll(vm.getBlockNumber() + 1);
        isOpen = false;
    }

    function read(uint256 session) public {
        vm.chainId(CHAIN_B);
        session %= SESSIONS;
        bytes32 key = keccak256(abi.encodePacked(CHAIN_A, CHAIN_B, address(this), address(this), session, "M"));
        bytes4 refusal = !isOpen
            ? bytes4(CLOSED)
            : session >= delivered
                ? IMailbox.MessageNotFound.selector
                : isUsed[xt][key] ? IMailbox.MessageAlreadyRead.selector : bytes4(0);
        try mailbox.read(CHAIN_A, address(this), session, "M") returns (bytes memory data) {
            vm.assertEq(bytes32(refusal), bytes32(0));
            vm.assertEq(keccak256(data), dataHash[session]);
            isUsed[xt][key] = true;
            used[xt]++;
            inboxRoot = keccak256(abi.encode(inboxRoot, key, data));
        } catch (bytes memory reason) {
            _requireRefusal(reason, refusal);
        }
    }

    function readAll() external {
        for (uint256 session = 0; session < SESSIONS; session++) read(session);
    }

    function write(uint256 session, bytes calldata data) external {
        vm.chainId(CHAIN_B);
        session %= SESSIONS;
        bytes32 key = keccak256(abi.encodePacked(CHAIN_B, CHAIN_A, address(this), address(this), session, "M"));
        bytes4 refusal =
            !isOpen ? bytes4(CLOSED) : isUsed[xt][key] ? IMailbox.MessageExists.selector : bytes4(0);
        try mailbox.write(CHAIN_A, address(this), session, "M", data) {
            vm.assertEq(bytes32(refusal), bytes32(0));
            isUsed[xt][key] = true;
            used[xt]++;
            outboxRoot = keccak256(abi.encode(outboxRoot, key, data));
        } catch (bytes memory reason) {
            _requireRefusal(reason, refusal);
        }
    }

    function checkPosition() external view {
        try mailbox.position() returns (uint64, uint64 messages) {
            vm.assertEq(isOpen, true);
            vm.assertEq(messages, used[xt]);
        } catch (bytes memory reason) {
            vm.assertEq(isOpen, false);
            vm.assertEq(reason, CLOSED);
        }
    }

    function _requireRefusal(bytes memory reason, bytes4 expected) private pure {
        require(expected != 0 && bytes4(reason) == expected, "the mailbox refused for another reason");
    }
}

contract MailboxInvariants is InvariantTest {
    MailboxModel private model;

    function setUp() external {
        model = new MailboxModel();
        target = address(model);
    }

    function invariant_TheRootsAccumulateEachXtAndMessageOnce() external view {
        vm.assertEq(model.mailbox().inboxRoot(CHAIN_A), model.inboxRoot());
        vm.assertEq(model.mailbox().outboxRoot(CHAIN_A), model.outboxRoot());
        vm.assertEq(model.mailbox().coordinator(), COORDINATOR);
        model.checkPosition();
    }
}
