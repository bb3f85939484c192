// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {MAILBOX_CLOSED} from "@superblock/sdk/contracts/IMailbox.sol";
import "@superblock/sdk/forge/Rollups.sol";

/// Makes the calls that a test gives it, and counts them.
contract Puppet {
    uint256 public count;
    address public caller;
    address public origin;

    function note() public returns (uint256) {
        (count, caller, origin) = (count + 1, msg.sender, tx.origin);
        return block.chainid;
    }

    function run(address target, bytes calldata data) public payable returns (bytes memory) {
        note();
        (bool succeeded, bytes memory output) = target.call{value: msg.value}(data);
        if (!succeeded) revertWith(output);
        return output;
    }

    function repeat(uint256 times, address target, bytes calldata data) external {
        for (uint256 i = 0; i < times; i++) run(target, data);
    }

    function attempt(address target, bytes calldata data) external returns (bool succeeded) {
        note();
        (succeeded,) = target.call(data);
    }

    function runAndFail(address target, bytes calldata data) external {
        run(target, data);
        this.fail();
    }

    function fail() external pure {
        revert("failed");
    }

    function peek(address target, bytes memory data) public view returns (bytes memory) {
        (bool succeeded, bytes memory output) = target.staticcall(data);
        if (!succeeded) revertWith(output);
        return output;
    }

    function tryPeek(address target, bytes calldata data, bool tells) external returns (bytes memory output) {
        note();
        (, output) = target.staticcall(data);
        if (!tells) return "";
    }

    function asker() external view returns (address) {
        return msg.sender;
    }

    function zeros(uint256 size) external pure returns (bytes memory) {
        return new bytes(size);
    }

    function viewAndNote(Puppet other, uint256 views, bool viewsAgain) external returns (uint256 seen) {
        seen = other.count();
        for (uint256 i = 1; i < views; i++) other.zeros(i);
        other.note();
        if (viewsAgain) other.count();
    }
}

/// Tests the kit itself. It needs a devnet, so FirstAppTest runs it in the first app's folder.
contract RollupsTest is Rollups {
    address constant USER = address(0xA11CE);
    bytes constant NOTE = abi.encodeWithSignature("note()");
    bytes constant ASKER = abi.encodeWithSignature("asker()");
    bytes constant FAIL = abi.encodeWithSignature("fail()");
    bytes constant FAILURE = abi.encodeWithSignature("Error(string)", "failed");

    uint256 A;
    uint256 B;
    Puppet a;
    Puppet b;
    address toA;
    address toB;

    function setUp() external {
        (A, B) = addDevnet();
        a = new Puppet();
        on(B);
        b = new Puppet();
        toA = router.createProxy(A, address(a));
        on(A);
        toB = router.createProxy(B, address(b));
    }

    function test_ACallRunsOnTheOtherForkAndMayCallBack() external {
        assert(address(b).code.length == 0);
        (bool paid,) = USER.call{value: 5}("");
        assert(abi.decode(xt(USER, toB, NOTE), (uint256)) == B);
        xt(USER, address(a), _run(toB, _run(toA, NOTE)));

        assert(a.count() == 2 && a.caller() == toB && a.origin() == USER && paid && USER.balance == 5);
        on(B);
        assert(b.count() == 2 && b.caller() == toA && b.origin() == SERVER && USER.balance == 0);
    }

    function test_ARevertOnEitherRollupUndoesBoth() external {
        _aborts(_run(toB, FAIL), FAILURE);
        _aborts(_run(toB, _run(toA, FAIL)), FAILURE);
        _aborts(abi.encodeCall(a.runAndFail, (toB, NOTE)), FAILURE);
        _aborts(_run(toB, abi.encodeCall(b.runAndFail, (toA, NOTE))), FAILURE);
    }

    function test_NoCatchSavesTheXt() external {
        _aborts(abi.encodeCall(a.attempt, (toB, FAIL)), FAILURE);
        _aborts(
            abi.encodeCall(a.attempt, (address(a), abi.encodeCall(a.runAndFail, (toB, NOTE)))),
            abi.encodeWithSelector(ForkRouter.CallUndone.selector)
        );
    }

    function test_EightViewsCrossBeforeTheFirstMessage() external {
        for (uint256 i = 0; i < 2; i++) assert(abi.decode(xt(USER, address(a), _views(8, false)), (uint256)) == i);
        _aborts(_views(9, false), abi.encodePacked(ICallRouter.TooManyViews.selector));
        _aborts(_views(1, true), abi.encodePacked(ICallRouter.ViewAfterMessage.selector));
        _aborts(_run(toB, _peek(toA, ASKER)), abi.encodePacked(ICallRouter.ViewAfterMessage.selector));
    }

    function test_ACaughtViewCrossesOnlyIfTheResultShowsViewMissing() external {
        bytes memory result = xt(USER, address(a), abi.encodeCall(a.tryPeek, (toB, ASKER, true)));
        assert(abi.decode(abi.decode(result, (bytes)), (address)) == toA && a.count() == 1);
        bytes memory hidden = abi.encodeCall(a.tryPeek, (toB, ASKER, false));
        _aborts(hidden, abi.encodePacked(ForkRouter.NoOtherRollupCalled.selector));
    }

    function test_RefusesAViewThatFailsWritesCrossesAgainOrIsTooLarge() external {
        _aborts(_peek(toB, FAIL), FAILURE);
        _aborts(_peek(toB, NOTE), abi.encodeWithSignature("FailedCall()"));
        _aborts(_peek(toB, _peek(toA, ASKER)), abi.encodePacked(ICallRouter.ViewCrossesAgain.selector));
        bytes4 tooLarge = ICallRouter.ViewTooLarge.selector;
        _aborts(_peek(toB, new bytes(849)), abi.encodeWithSelector(tooLarge, 849, 848));
        _aborts(_peek(toB, abi.encodeCall(b.zeros, (961))), abi.encodeWithSelector(tooLarge, 1056, 1024));
    }

    function test_RefusesEtherAndACallOutsideAnXt() external {
        (, bytes memory reason) = tryXt(address(this), address(a), 1, _run(toB, NOTE));
        assert(bytes4(reason) == ICallRouter.ValueNotSupported.selector);
        bytes32 closed = keccak256(abi.encodeWithSignature("Error(string)", MAILBOX_CLOSED));
        (, reason) = toB.call(NOTE);
        assert(keccak256(reason) == closed);
        (, reason) = toB.staticcall(ASKER);
        assert(keccak256(reason) == closed);
    }

    function test_RefusesACallThatNobodyServes() external {
        bytes memory post = abi.encodeCall(router.post, (B, address(b), _run(toA, NOTE)));
        _aborts(_run(address(router), post), abi.encodeWithSelector(ForkRouter.CallNotServed.selector, B, A));
        address nowhere = router.createProxy(5, USER);
        _aborts(_run(nowhere, NOTE), abi.encodeWithSelector(ForkRouter.UnknownRollup.selector, 5));
    }

    function test_RefusesACallThatStaysHereOrFindsNoContractThere() external {
        _aborts(NOTE, abi.encodeWithSelector(ForkRouter.NoOtherRollupCalled.selector));
        address nobody = router.createProxy(B, address(a));
        _aborts(_run(nobody, NOTE), abi.encodeWithSelector(ForkRouter.AddressEmptyCode.selector, a));
    }

    function test_HoldsALegToItsInbox() external {
        bytes memory full = abi.encodeWithSelector(ForkRouter.InboxFull.selector, B);
        xt(USER, address(a), abi.encodeCall(a.repeat, (32, toB, NOTE)));
        _aborts(abi.encodeCall(a.repeat, (33, toB, NOTE)), full);
        xt(USER, toB, bytes.concat(NOTE, new bytes(21_955)));
        _aborts(_run(toB, bytes.concat(NOTE, new bytes(21_956))), full);
    }

    function _aborts(bytes memory data, bytes memory expected) private {
        xt(USER, address(a), _run(toB, NOTE));
        bytes32 before = _counts();
        (bool commits, bytes memory reason) = tryXt(USER, address(a), 0, data);
        require(!commits, "it has committed");
        if (keccak256(reason) != keccak256(expected)) revertWith(reason);
        require(_counts() == before, "it has left a trace");
    }

    function _counts() private returns (bytes32) {
        on(B);
        uint256 onB = b.count();
        on(A);
        return keccak256(abi.encode(a.count(), onB));
    }

    function _views(uint256 views, bool viewsAgain) private view returns (bytes memory) {
        return abi.encodeCall(Puppet.viewAndNote, (Puppet(toB), views, viewsAgain));
    }

    function _peek(address target, bytes memory data) private pure returns (bytes memory) {
        return abi.encodeCall(Puppet.peek, (target, data));
    }

    function _run(address target, bytes memory data) private pure returns (bytes memory) {
        return abi.encodeCall(Puppet.run, (target, data));
    }
}
