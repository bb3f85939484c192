// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {CallRouter} from "../src/calls/CallRouter.sol";
import {Mailbox} from "../src/mailbox/Mailbox.sol";
import {OLDER_BRIDGE, OLDER_ORDERS} from "./Apps.sol";
import {CHAIN_A, CHAIN_B, COORDINATOR} from "./Coordinator.sol";
import {SignedOrders} from "./SignedOrders.sol";
import {QuirkyToken} from "./TokenBridge.t.sol";
import {InvariantTest, vm} from "./Vm.sol";

uint256 constant OWNER_KEY = 7;
uint256 constant ADMIN_KEY = 8;

function sign(uint256 key, bytes32 digest) pure returns (bytes memory) {
    (bytes32 r, bytes32 vs) = vm.signCompact(key, digest);
    return abi.encode(r, vs);
}

function activatedByItsAdmin() returns (Mailbox mailbox) {
    mailbox = new Mailbox(vm.addr(OWNER_KEY));
    bytes memory permit = sign(OWNER_KEY, mailbox.permitHash(vm.addr(ADMIN_KEY)));
    vm.prank(vm.addr(ADMIN_KEY));
    mailbox.activate(COORDINATOR, permit);
}

/// @notice A thief has the admin's key. Each test ends with an invented message that would empty the bridge on A.
/// forge-config: default.isolate = true
contract StolenAdminTest is SignedOrders {
    address private constant ALICE = address(0xa11ce);
    address private constant THIEF = address(0xbad);

    address private admin = vm.addr(ADMIN_KEY);
    QuirkyToken private gold = new QuirkyToken(ALICE);
    Mailbox.Message private invented;

    function setUp() external {
        vm.chainId(CHAIN_A);
        mailbox = activatedByItsAdmin();
        router = new CallRouter(mailbox);
        _deployApps(OLDER_ORDERS, OLDER_BRIDGE);
        vm.prank(admin);
        bridge.setUnlimitedByDefault(true);
        vm.prank(ALICE);
        gold.approve(address(bridge), 1000);
        bytes memory out = abi.encodeCall(bridge.send, (CHAIN_B, address(gold), 1000, ALICE));
        _commit(Leg(ALICE, address(bridge), out), _serve(CHAIN_A, 2));

        // The message is that of a move home which never happens.
        uint256 state = vm.snapshotState();
        bytes memory home =
            abi.encodeCall(bridge.send, (CHAIN_A, bridge.wrapperOf(CHAIN_A, address(gold)), 1000, THIEF));
        (,, Run memory onB) = _xt(_serve(CHAIN_B, 1), Leg(ALICE, address(bridge), home));
        vm.revertToState(state);
        vm.chainId(CHAIN_A);
        invented = onB.written[0];
    }

    function test_TheAdminAndTheOwnerTogetherCanEmptyTheBridge() external {
        _replace(admin, THIEF, _permit(THIEF));
        _steals(THIEF, 1000);
    }

    function test_TheAdminCannotNameItsOwnKey() external {
        _set(admin, THIEF);
        _replace(admin, THIEF, "");
        _replace(admin, THIEF, sign(ADMIN_KEY, mailbox.replacementHash(THIEF)));
        _steals(THIEF, 0);

        _set(admin, address(0));
        _set(admin, THIEF);
        _replace(admin, THIEF, "");
        _steals(THIEF, 0);
    }

    function test_APermitForSomethingElseIsUseless() external {
        vm.chainId(CHAIN_B);
        bytes memory ofChain = _permit(THIEF);
        vm.chainId(CHAIN_A);

        _replace(admin, THIEF, ofChain);
        _replace(admin, THIEF, sign(OWNER_KEY, activatedByItsAdmin().replacementHash(THIEF)));
        _replace(admin, THIEF, _permit(ALICE));
        _replace(admin, THIEF, sign(OWNER_KEY, mailbox.permitHash(admin)));
        _replace(admin, THIEF, sign(OWNER_KEY, mailbox.permitHash(THIEF)));
        _steals(THIEF, 0);
    }

    function test_ASuccessorOfTheAdminCanDoNoMore() external {
        vm.prank(admin);
        mailbox.transferAdmin(THIEF);
        vm.prank(THIEF);
        mailbox.acceptAdmin();

        _set(THIEF, THIEF);
        _replace(THIEF, THIEF, "");
        _steals(THIEF, 0);
    }

    /// @dev The second key has leaked, and the rollup has gone back to the first.
    function test_APermitWorksOnceEvenIfItsOldKeyReturns() external {
        bytes memory first = _permit(THIEF);
        _replace(admin, THIEF, first);
        _replace(admin, COORDINATOR, _permit(COORDINATOR));
        vm.assertEq(mailbox.coordinator(), COORDINATOR);

        _replace(admin, THIEF, first);
        _set(admin, THIEF);
        _steals(THIEF, 0);
    }

    function test_TheOwnerAloneCanDoNothing() external {
        address owner = mailbox.owner();
        _set(owner, THIEF);
        _replace(owner, THIEF, "");
        _replace(owner, THIEF, _permit(THIEF));
        _steals(THIEF, 0);
    }

    function test_LiftingTheHourlyLimitGainsNothing() external {
        vm.prank(admin);
        bridge.setHourlyLimit(CHAIN_B, address(gold), 10);
        vm.prank(admin);
        bridge.setHourlyLimit(CHAIN_B, address(gold), type(uint256).max);
        vm.warp(vm.getBlockTimestamp() + 2 days + 1 hours);

        _set(admin, THIEF);
        _steals(THIEF, 0);
    }

    function _permit(address next) private view returns (bytes memory) {
        return sign(OWNER_KEY, mailbox.replacementHash(next));
    }

    function _set(address caller, address next) private {
        _try(caller, address(mailbox), abi.encodeCall(mailbox.setCoordinator, (next)));
    }

    function _replace(address caller, address next, bytes memory permit) private {
        _try(caller, address(mailbox), abi.encodeCall(mailbox.replaceCoordinator, (next, permit)));
    }

    function _steals(address thief, uint256 amount) private {
        Mailbox.Message[] memory messages = new Mailbox.Message[](1);
        messages[0] = invented;
        vm.roll(vm.getBlockNumber() + 1);
        bytes memory begin = abi.encodeCall(mailbox.begin, (vm.getBlockNumber(), "xT", _times(CHAIN_B, 1), messages));
        _try(thief, address(mailbox), begin);
        _try(thief, address(router), _serve(CHAIN_B, 1).data);
        vm.assertEq(gold.balanceOf(thief), amount);
    }

    function _try(address caller, address target, bytes memory data) private returns (bool success) {
        vm.prank(caller, caller);
        (success,) = target.call(data);
    }
}

/// @notice Lets the admin, the owner and a stranger call the mailbox, with any permit that was ever signed.
contract CoordinatorKeys {
    Mailbox public mailbox = activatedByItsAdmin();

    /// @notice The coordinator that the admin and the owner have last agreed on.
    address public agreed = COORDINATOR;

    bool public couldNotSwitchOff;
    bytes[] private _seen = [bytes("")];

    function set(uint8 caller, uint8 key) external {
        address next = key % 4 == 0 ? address(0) : _key(key);
        bool success = _call(caller, abi.encodeCall(Mailbox.setCoordinator, (next)));
        if (caller % 3 == 1 && next == address(0) && !success) couldNotSwitchOff = true;
    }

    function replace(uint8 caller, uint8 signer, uint8 key) external {
        bytes memory permit = sign(OWNER_KEY + signer % 3, mailbox.replacementHash(_key(key)));
        _call(caller, abi.encodeCall(Mailbox.replaceCoordinator, (_key(key), permit)));
        if (caller % 3 == 1 && signer % 3 == 0) agreed = _key(key);
        // A permit of the owner that the admin has not used yet is still good.
        if (caller % 3 == 1 || signer % 3 != 0) _seen.push(permit);
    }

    function replay(uint8 caller, uint8 key, uint256 permit) external {
        _call(caller, abi.encodeCall(Mailbox.replaceCoordinator, (_key(key), _seen[permit % _seen.length])));
    }

    function _key(uint8 key) private pure returns (address) {
        return address(uint160(COORDINATOR) + key % 3);
    }

    /// @param caller 0 is the owner, 1 the admin and 2 a stranger
    function _call(uint8 caller, bytes memory data) private returns (bool success) {
        vm.prank(vm.addr(OWNER_KEY + caller % 3));
        (success,) = address(mailbox).call(data);
    }
}

contract CoordinatorKeysTest is InvariantTest {
    CoordinatorKeys private keys;

    function setUp() external {
        keys = new CoordinatorKeys();
        target = address(keys);
    }

    function invariant_OnlyTheAdminAndTheOwnerTogetherChooseTheCoordinator() external view {
        address coordinator = keys.mailbox().coordinator();
        vm.assertEq(coordinator == address(0) || coordinator == keys.agreed(), true);
        vm.assertEq(keys.mailbox().permitted(), keys.agreed());
        vm.assertEq(keys.couldNotSwitchOff(), false);
    }
}
