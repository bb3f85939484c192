// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IMailbox} from "../src/IMailbox.sol";
import {Mailbox} from "../src/Mailbox.sol";
import {vm} from "./Vm.sol";

/// @dev The test contract is both the coordinator and the application.
contract MailboxTest {
    uint256 private constant CHAIN_A = 77777;
    uint256 private constant CHAIN_B = 88888;

    Mailbox private onA = new Mailbox(address(this));
    Mailbox private onB = new Mailbox(address(this));

    function testFuzz_BothRollupsFoldAMessageIntoTheSameRoot(uint256 session, bytes calldata label, bytes calldata data)
        external
    {
        vm.chainId(CHAIN_A);
        onA.begin(block.number, "xT", new Mailbox.Message[](0));
        onA.write(CHAIN_B, address(this), session, label, data);

        vm.chainId(CHAIN_B);
        Mailbox.Message[] memory messages = new Mailbox.Message[](1);
        messages[0] = Mailbox.Message(CHAIN_A, address(this), address(this), session, label, data);
        onB.begin(block.number, "xT", messages);

        vm.assertEq(onB.read(CHAIN_A, address(this), session, label), data);
        vm.assertNotEq(onA.outboxRoot(CHAIN_B), bytes32(0));
        vm.assertEq(onB.inboxRoot(CHAIN_A), onA.outboxRoot(CHAIN_B));
    }

    function testFuzz_OnlyTheCoordinatorOpensTheMailbox(address stranger) external {
        vm.assume(stranger != address(this));

        vm.expectRevert(abi.encodeWithSelector(IMailbox.NotCoordinator.selector, stranger));
        vm.prank(stranger);
        onA.begin(block.number, "xT", new Mailbox.Message[](0));
    }
}
