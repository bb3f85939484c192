// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IMailbox} from "../src/mailbox/IMailbox.sol";
import {Mailbox} from "../src/mailbox/Mailbox.sol";
import {CHAIN_A, CHAIN_B, COORDINATOR, Coordinator, noise, activeMailbox} from "./Coordinator.sol";
import {vm} from "./Vm.sol";

/// @dev The test contract is the application on both chains.
contract MailboxTest {
    using Coordinator for Mailbox;

    Mailbox private onA = activeMailbox();
    Mailbox private onB = activeMailbox();

    function setUp() external {
        vm.chainId(CHAIN_B);
    }

    function testFuzz_BothRollupsAccumulateTheSameRoot(uint256 session, bytes calldata label, bytes calldata data)
        external
    {
        vm.chainId(CHAIN_A);
        onA.open();
        onA.write(CHAIN_B, address(this), session, label, data);

        vm.chainId(CHAIN_B);
        onB.open(Mailbox.Message(CHAIN_A, address(this), address(this), session, label, data));

        vm.assertEq(onB.read(CHAIN_A, address(this), session, label), data);
        vm.assertNotEq(onA.outboxRoot(CHAIN_B), bytes32(0));
        vm.assertEq(onB.inboxRoot(CHAIN_A), onA.outboxRoot(CHAIN_B));
    }

    function testFuzz_AnXtWithoutMessagesLeavesATraceOnBothSides(bytes32 xtId) external {
        vm.chainId(CHAIN_A);
        onA.open(xtId, CHAIN_B, new Mailbox.Message[](0));
        vm.assertEq(onA.outboxRoot(CHAIN_B), keccak256(abi.encode(0, xtId)));
        vm.assertNotEq(onA.outboxRoot(CHAIN_B), onB.inboxRoot(CHAIN_A));

        vm.chainId(CHAIN_B);
        onB.open(xtId, CHAIN_A, new Mailbox.Message[](0));
        vm.assertEq(onA.outboxRoot(CHAIN_B), onB.inboxRoot(CHAIN_A));
        vm.assertEq(onA.inboxRoot(CHAIN_B), onB.outboxRoot(CHAIN_A));
    }

    function test_PartnersAreOtherChainsInAscendingOrder() external {
        vm.chainId(CHAIN_B);
        uint256[5] memory second = [CHAIN_A, CHAIN_A - 1, CHAIN_B, 0, 1 << 63];
        for (uint256 i = 0; i < second.length; i++) {
            uint256[] memory partners = new uint256[](2);
            (partners[0], partners[1]) = (CHAIN_A, second[i]);
            vm.expectPartialRevert(
                i < 2 ? Mailbox.PartnersOutOfOrder.selector : IMailbox.InvalidRecipientChain.selector
            );
            vm.prank(COORDINATOR, COORDINATOR);
            onB.begin(block.number, "xT", partners, new Mailbox.Message[](0));
        }
    }

    function testFuzz_ASecondReadReverts(uint16 size, uint256 seed) external {
        onB.open(_message(0, noise(size % 2_000, seed)));
        _read(0);

        vm.expectRevert(abi.encodeWithSelector(IMailbox.MessageAlreadyRead.selector, _key(0)));
        _read(0);
    }

    /// @dev The sizes lie on both sides of the border between slots and code.
    function testFuzz_MessagesComeBackUnchangedInAnyOrder(uint16[5] calldata sizes, uint8 first, uint128 seed)
        external
    {
        Mailbox.Message[] memory messages = new Mailbox.Message[](sizes.length);
        for (uint256 i = 0; i < sizes.length; i++) {
            messages[i] = _message(i, noise(sizes[i] % 400, seed + i));
        }
        onB.open(messages);

        for (uint256 i = first; i < first + sizes.length; i++) {
            vm.assertEq(_read(i % sizes.length), messages[i % sizes.length].data);
        }
    }

    function test_HoldsMessagesUpToItsLimit() external {
        uint256[4] memory sizes = [uint256(966), 967, 22_000, 24_549];
        for (uint256 i = 0; i < sizes.length; i++) {
            onB.open(_message(0, noise(sizes[i], 1)));
            vm.assertEq(_read(0), noise(sizes[i], 1));
        }

        Mailbox.Message[] memory tooLarge = new Mailbox.Message[](1);
        tooLarge[0] = _message(0, new bytes(24_550));
        vm.expectRevert(abi.encodeWithSelector(Mailbox.DeliveryTooLarge.selector, 24_576));
        vm.prank(COORDINATOR, COORDINATOR);
        onB.begin(block.number, "xT", new uint256[](0), tooLarge);
    }

    /// @dev The earlier data could be taken for a second message if the mailbox read beyond the xT's own bytes.
    function testFuzz_DataCannotPassForAMessage(uint8 padding) external {
        bytes memory forged = abi.encodePacked(new bytes(padding), _key(1), uint16(1), hex"ff");
        onB.open(_message(0, forged));
        vm.expectPartialRevert(IMailbox.MessageNotFound.selector);
        _read(1);

        onB.open(_message(0, new bytes(padding)));
        vm.expectPartialRevert(IMailbox.MessageNotFound.selector);
        _read(1);
    }

    function test_AReadInAFrameThatRevertsDoesNotCount() external {
        onB.open(_message(0, "data"));

        try this.readAndRevert() {} catch {}

        vm.assertEq(onB.inboxRoot(CHAIN_A), bytes32(0));
        vm.assertEq(_read(0), bytes("data"));
    }

    function readAndRevert() external {
        _read(0);
        revert();
    }

    function testFuzz_OnlyItsReceiverReadsAMessage(address stranger) external {
        vm.assume(stranger != address(this));
        onB.open(_message(0, "data"));

        vm.expectPartialRevert(IMailbox.MessageNotFound.selector);
        vm.prank(stranger);
        _read(0);
    }

    function testFuzz_OnlyTheCoordinatorOpensTheMailbox(address stranger) external {
        vm.assume(stranger != COORDINATOR);

        vm.expectRevert(abi.encodeWithSelector(IMailbox.NotCoordinator.selector, stranger));
        vm.prank(stranger, stranger);
        onA.begin(block.number, "xT", new uint256[](0), new Mailbox.Message[](0));
    }

    /// @dev With EIP-7702 a user's transaction can run code in the name of an account that has delegated.
    function testFuzz_AUserCannotActThroughTheCoordinatorsAccount(address user) external {
        vm.assume(user != COORDINATOR);
        onB.open();
        bytes[2] memory calls = [
            abi.encodeCall(Mailbox.begin, (block.number, "xT", new uint256[](0), new Mailbox.Message[](0))),
            abi.encodeCall(Mailbox.end, ())
        ];

        for (uint256 i = 0; i < calls.length; i++) {
            vm.prank(COORDINATOR, user);
            (, bytes memory response) = address(onB).call(calls[i]);
            vm.assertEq(response, abi.encodeWithSelector(IMailbox.NotCoordinator.selector, COORDINATOR));
        }
    }

    function _message(uint256 session, bytes memory data) private view returns (Mailbox.Message memory) {
        return Mailbox.Message(CHAIN_A, address(this), address(this), session, "M", data);
    }

    function _read(uint256 session) private returns (bytes memory) {
        return onB.read(CHAIN_A, address(this), session, "M");
    }

    function _key(uint256 session) private view returns (bytes32) {
        return keccak256(abi.encodePacked(CHAIN_A, CHAIN_B, address(this), address(this), session, "M"));
    }
}
