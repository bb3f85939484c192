// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IMailbox} from "../src/mailbox/IMailbox.sol";
import {Mailbox} from "../src/mailbox/Mailbox.sol";
import {CHAIN_A, CHAIN_B, COORDINATOR, Coordinator} from "./Coordinator.sol";
import {vm} from "./Vm.sol";

contract MailboxAdminTest {
    using Coordinator for Mailbox;

    uint256 private constant OWNER_KEY = 7;
    uint256 private constant CHAIN_C = 99999;
    address private constant ADMIN = address(0xad);

    Mailbox private mailbox = new Mailbox(vm.addr(OWNER_KEY));

    function setUp() external {
        vm.chainId(CHAIN_A);
    }

    function test_StaysClosedUntilItIsActivated() external {
        _refusesBegin(IMailbox.NotCoordinator.selector);

        _activate();

        mailbox.open();
        vm.assertEq(mailbox.admin(), ADMIN);
    }

    function test_StaysClosedWhileTheAdminHasSwitchedTheCoordinatorOff() external {
        _activate();
        vm.prank(ADMIN);
        mailbox.setCoordinator(address(0));

        _refusesBegin(IMailbox.NotCoordinator.selector);

        vm.prank(ADMIN);
        mailbox.setCoordinator(COORDINATOR);
        mailbox.open();
    }

    function test_StaysClosedForADepositEvenWithoutABaseFee() external {
        _activate();
        vm.fee(1);
        _refusesBegin(Mailbox.NoGasPrice.selector);

        vm.fee(0);
        vm.coinbase(0x4200000000000000000000000000000000000011);
        _refusesBegin(Mailbox.NoGasPrice.selector);

        vm.txGasPrice(1);
        mailbox.open();
    }

    function testFuzz_AStrangerCannotUseTheAdminsPermit(address stranger) external {
        vm.assume(stranger != ADMIN && stranger != mailbox.owner());
        _refuses(stranger, _permit(OWNER_KEY));
    }

    function test_RefusesAPermitOfAnotherKeyOrChain() external {
        _refuses(ADMIN, _permit(OWNER_KEY + 1));
        bytes memory forA = _permit(OWNER_KEY);
        vm.chainId(CHAIN_B);
        _refuses(ADMIN, forA);
    }

    function testFuzz_RefusesInventedPermits(bytes calldata any, bytes32 r, bytes32 vs) external {
        _refuses(ADMIN, any);
        _refuses(ADMIN, abi.encode(r, vs));
    }

    function test_NotEvenTheOwnerActivatesItTwice() external {
        _activate();

        vm.prank(mailbox.owner());
        vm.expectRevert(abi.encodeWithSelector(Mailbox.AlreadyActive.selector, ADMIN));
        mailbox.activate(COORDINATOR, "");
    }

    function test_OnlyTheAdminChangesKeysAndResetsRoots() external {
        _activate();
        vm.prank(ADMIN);
        mailbox.transferAdmin(address(0xae));
        vm.prank(address(0xae));
        mailbox.acceptAdmin();
        address[3] memory others = [ADMIN, COORDINATOR, mailbox.owner()];
        bytes[3] memory calls = [
            abi.encodeCall(Mailbox.setCoordinator, (ADMIN)),
            abi.encodeCall(Mailbox.transferAdmin, (ADMIN)),
            abi.encodeCall(Mailbox.resetRoots, (CHAIN_B))
        ];

        for (uint256 i = 0; i < 9; i++) {
            vm.prank(others[i / 3], others[i / 3]);
            (, bytes memory response) = address(mailbox).call(calls[i % 3]);
            vm.assertEq(response, abi.encodeWithSelector(Mailbox.NotAdmin.selector, others[i / 3]));
        }
    }

    function test_TheAdminStaysUntilItsNamedSuccessorAccepts() external {
        _activate();
        vm.prank(ADMIN);
        mailbox.transferAdmin(address(0xae));

        vm.expectPartialRevert(Mailbox.NotPendingAdmin.selector);
        mailbox.acceptAdmin();
        vm.assertEq(mailbox.admin(), ADMIN);
    }

    function test_ResetsBothRootsOfOnePartnerButNotDuringAnXt() external {
        _activate();
        mailbox.open(Mailbox.Message(CHAIN_B, address(this), address(this), 1, "M", "data"));
        mailbox.read(CHAIN_B, address(this), 1, "M");
        mailbox.write(CHAIN_B, address(this), 1, "M", "data");
        mailbox.write(CHAIN_C, address(this), 1, "M", "data");
        vm.expectPartialRevert(Mailbox.XtRunning.selector);
        vm.prank(ADMIN);
        mailbox.resetRoots(CHAIN_B);
        mailbox.close();

        vm.prank(ADMIN);
        mailbox.resetRoots(CHAIN_B);

        vm.assertEq(mailbox.inboxRoot(CHAIN_B) | mailbox.outboxRoot(CHAIN_B), 0);
        vm.assertEq(mailbox.resets(CHAIN_B), 1);
        vm.assertNotEq(mailbox.outboxRoot(CHAIN_C), 0);
        vm.assertEq(mailbox.resets(CHAIN_C), 0);
    }

    function _activate() private {
        bytes memory permit = _permit(OWNER_KEY);
        vm.prank(ADMIN);
        mailbox.activate(COORDINATOR, permit);
    }

    function _refusesBegin(bytes4 why) private {
        vm.expectPartialRevert(why);
        vm.prank(COORDINATOR, COORDINATOR);
        mailbox.begin(block.number, "xT", new uint256[](0), new Mailbox.Message[](0));
    }

    function _refuses(address caller, bytes memory permit) private {
        vm.expectRevert(abi.encodeWithSelector(Mailbox.NotPermitted.selector, caller));
        vm.prank(caller);
        mailbox.activate(COORDINATOR, permit);
    }

    function _permit(uint256 key) private view returns (bytes memory) {
        (bytes32 r, bytes32 vs) = vm.signCompact(key, mailbox.permitHash(ADMIN));
        return abi.encode(r, vs);
    }
}
