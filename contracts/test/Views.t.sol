// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Errors} from "@openzeppelin/contracts/utils/Errors.sol";
import {ICallRouter} from "../src/calls/ICallRouter.sol";
import {IMailbox} from "../src/mailbox/IMailbox.sol";
import {CHAIN_A, CHAIN_B, CLOSED, Coordinator, Mailbox, noise} from "./Coordinator.sol";
import {TwoRollups} from "./TwoRollups.sol";
import {vm} from "./Vm.sol";

contract Feed {
    uint256 public price = 7;

    function raise() external returns (uint256) {
        return ++price;
    }

    function asker() external view returns (address) {
        return msg.sender;
    }

    function gasLeft() external view returns (uint256) {
        return gasleft();
    }

    function fail() external pure {
        revert("no price");
    }

    function raw(uint256 size, uint256 seed) external pure {
        bytes memory data = noise(size, seed);
        assembly ("memory-safe") {
            return(add(data, 32), size)
        }
    }

    function priceOf(Feed other) external view returns (uint256) {
        return other.price();
    }

    /// @dev Makes an ordinary call with more and more gas, and returns the first result that it gets.
    function starve(address proxy, bytes calldata data) external returns (bytes memory) {
        for (uint256 gas = 0; gas < 40_000; gas += 50) {
            (bool succeeded, bytes memory output) = proxy.call{gas: gas}(data);
            if (succeeded) return output;
        }
        return "";
    }
}

/// forge-config: default.isolate = true
contract ViewsTest is TwoRollups {
    using Coordinator for Mailbox;

    uint256 private constant CHAIN_C = 99999;

    bytes private priceCall = abi.encodeWithSignature("price()");
    Feed private feed;
    address private proxy;

    function setUp() external {
        _deployRouter();
        feed = new Feed();
        proxy = router.createProxy(CHAIN_B, address(feed));
    }

    function test_AMissingViewNamesItsRequestWhoseResponseThenHoldsForEachLookup() external {
        mailbox.open();
        _assertMissing(priceCall);
        _fetch(_ask(priceCall));
        vm.assertEq(Feed(proxy).price() + Feed(proxy).price(), 14);
    }

    function test_AViewArrivesFromTheCallersProxyAndServesNoOtherCaller() external {
        _fetch(_ask(abi.encodeCall(feed.asker, ())));
        vm.assertEq(Feed(proxy).asker(), router.proxyOf(CHAIN_A, address(this)));
        vm.expectPartialRevert(ICallRouter.ViewMissing.selector);
        vm.prank(address(0xb0b));
        Feed(proxy).asker();
    }

    /// forge-config: default.fuzz.runs = 16
    function testFuzz_EightResponsesOfAnySizeComeBackUnchanged(uint16 size) external {
        size %= 1025;
        bytes[] memory requests = new bytes[](8);
        for (uint256 i = 0; i < 8; i++) requests[i] = _ask(_raw(size >> i, i))[0];
        _fetch(requests);
        for (uint256 i = 0; i < 8; i++) _assertView(_raw(size >> i, i), true, noise(size >> i, i));
    }

    function test_OneTakeReadsFromSeveralRollups() external {
        bytes[] memory requests = new bytes[](2);
        (requests[0], requests[1]) = (_ask(priceCall)[0], _ask(CHAIN_C, address(feed), priceCall)[0]);
        Mailbox.Message[] memory responses = new Mailbox.Message[](2);
        responses[0] = _reply(CHAIN_B, requests[0], abi.encode(1));
        responses[1] = _reply(CHAIN_C, requests[1], abi.encode(2));
        mailbox.open(responses);
        router.readViewResults(requests);
        vm.assertEq(Feed(proxy).price(), 1);
        vm.assertEq(Feed(router.createProxy(CHAIN_C, address(feed))).price(), 2);
    }

    function test_AResponseEndsWithTheNextMessage() external {
        _fetch(_ask(priceCall));
        router.post(CHAIN_C, address(feed), "");
        _assertTooLate();
    }

    function test_AResponseEndsWithItsXt() external {
        _fetch(_ask(priceCall));
        mailbox.close();
        _assertView(priceCall, false, CLOSED);
        mailbox.open();
        _assertMissing(priceCall);

        // This xT has the same position in its block, and gets as many messages.
        vm.roll(vm.getBlockNumber() + 1);
        mailbox.open();
        mailbox.open();
        mailbox.write(CHAIN_B, address(this), 0, "", "");
        _assertTooLate();
    }

    function test_ACalledContractCannotView() external {
        bytes memory data = abi.encodeCall(feed.priceOf, (Feed(router.createProxy(CHAIN_C, address(feed)))));
        _abortOnB(Leg(address(1), proxy, data), _serve(CHAIN_A, 1), _error(ICallRouter.ViewAfterMessage.selector));
    }

    function test_OnlyTheRouterOfTheTargetRollupResponds() external {
        bytes[] memory requests = _ask(priceCall);
        Mailbox.Message[] memory forged = new Mailbox.Message[](3);
        for (uint256 i = 0; i < 3; i++) forged[i] = _reply(CHAIN_B, requests[0], abi.encode(666));
        forged[0].chainMessageSender = CHAIN_C;
        forged[1].sender = address(0xbad);
        forged[2].label = "";
        mailbox.open(forged);
        vm.expectPartialRevert(IMailbox.MessageNotFound.selector);
        router.readViewResults(requests);
    }

    function test_AViewThatFailsWritesOrCrossesAgainAborts() external {
        _assertRefused(_ask(abi.encodeCall(feed.fail, ())), abi.encodeWithSignature("Error(string)", "no price"));
        _assertRefused(_ask(abi.encodeCall(feed.raise, ())), _error(Errors.FailedCall.selector));
        Feed onC = Feed(router.createProxy(CHAIN_C, address(feed)));
        _assertRefused(_ask(abi.encodeCall(feed.priceOf, (onC))), _error(ICallRouter.ViewCrossesAgain.selector));
    }

    function test_RunViewsRefusesABadRequest() external {
        _assertRefused(_ask(CHAIN_B, address(router), ""), _error(ICallRouter.RouterIsNoTarget.selector));
        _assertRefused(
            _ask(CHAIN_B, address(0xdead), ""), abi.encodeWithSelector(Address.AddressEmptyCode.selector, 0xdead)
        );
        _assertRefused(_ask(CHAIN_C, address(feed), priceCall), _error(ICallRouter.InvalidViewRequest.selector));
        _assertBothRefuse(new bytes[](1), _error(ICallRouter.InvalidViewRequest.selector));
        _assertBothRefuse(new bytes[](9), _error(ICallRouter.TooManyViews.selector));
    }

    function test_RequestsAndResponsesAreBounded() external {
        bytes memory longest = bytes.concat(_raw(1024, 1), new bytes(848 - 68));
        _fetch(_ask(longest));
        _assertView(longest, true, noise(1024, 1));

        _assertView(new bytes(849), false, _tooLarge(848));
        _assertBothRefuse(_ask(new bytes(849)), _tooLarge(848));
        _assertRefused(_ask(_raw(1025, 1)), _tooLarge(1024));

        mailbox.open(_reply(CHAIN_B, _ask(priceCall)[0], new bytes(1025)));
        vm.expectRevert(_tooLarge(1024));
        router.readViewResults(_ask(priceCall));
    }

    function test_AViewGetsItsWholeGasOrNone() external {
        bytes[] memory requests = _ask(abi.encodeCall(feed.gasLeft, ()));
        _fetch(requests);
        bytes memory whole = abi.encode(Feed(proxy).gasLeft());

        vm.chainId(CHAIN_B);
        mailbox.open();
        vm.recordLogs();
        for (uint256 gas = 280_000;; gas += 500) {
            try router.runViews{gas: gas}(CHAIN_A, requests) {
                break;
            } catch (bytes memory reason) {
                vm.assertEq(reason, _error(ICallRouter.TooLittleGasForView.selector));
            }
        }
        (,,, bytes memory least) = abi.decode(vm.getRecordedLogs()[0].data, (address, uint256, bytes, bytes));
        vm.assertEq(least, whole);
    }

    function test_ACallWithTooLittleGasDoesNotBecomeAView() external {
        bytes[] memory requests = new bytes[](1);
        requests[0] = abi.encodePacked(uint64(CHAIN_B), feed, feed, priceCall);
        _fetch(requests);
        vm.assertEq(feed.priceOf(Feed(proxy)), 7);
        vm.assertEq(feed.starve(proxy, priceCall), bytes(""));
    }

    function test_NoXtChangesWhatALaterTakeCosts() external {
        uint256 first = _fetch(_ask(_raw(200, 1)));
        uint16[4] memory sizes = [200, 0, 900, 1024];
        for (uint256 i = 0; i < sizes.length; i++) {
            _fetch(_ask(_raw(sizes[i], 0)));
            vm.assertEq(_fetch(_ask(_raw(200, 1))), first);
        }
    }

    /// @dev Leaves the xT open on A, behind its `readViewResults`, and returns the gas of that.
    function _fetch(bytes[] memory requests) private returns (uint256) {
        Run memory b = _run(CHAIN_B, _runViews(requests), new Mailbox.Message[](0));
        Run memory a = _run(CHAIN_A, _readViewResults(requests), b.written);
        vm.assertEq(a.success && b.success, true);
        return a.gas;
    }

    function _assertRefused(bytes[] memory requests, bytes memory reason) private {
        _abortOnB(_readViewResults(requests), _runViews(requests), reason);
    }

    function _assertBothRefuse(bytes[] memory requests, bytes memory reason) private {
        _assertRefused(requests, reason);
        _abortOnA(_readViewResults(requests), _runViews(requests), reason);
    }

    function _assertTooLate() private {
        _assertView(priceCall, false, _error(ICallRouter.ViewAfterMessage.selector));
        vm.expectRevert(_error(ICallRouter.ViewAfterMessage.selector));
        router.readViewResults(new bytes[](0));
    }

    function _assertMissing(bytes memory data) private view {
        _assertView(data, false, abi.encodeWithSelector(ICallRouter.ViewMissing.selector, _ask(data)[0]));
    }

    function _assertView(bytes memory data, bool succeeds, bytes memory expected) private view {
        (bool succeeded, bytes memory output) = proxy.staticcall(data);
        vm.assertEq(output, expected);
        vm.assertEq(succeeded, succeeds);
    }

    function _ask(bytes memory data) private view returns (bytes[] memory) {
        return _ask(CHAIN_B, address(feed), data);
    }

    function _ask(uint256 chain, address target, bytes memory data) private view returns (bytes[] memory requests) {
        requests = new bytes[](1);
        requests[0] = abi.encodePacked(uint64(chain), this, target, data);
    }

    function _reply(uint256 from, bytes memory asked, bytes memory data) private view returns (Mailbox.Message memory) {
        return Mailbox.Message(from, address(router), address(router), uint256(keccak256(asked)), "view", data);
    }

    function _raw(uint256 size, uint256 seed) private pure returns (bytes memory) {
        return abi.encodeCall(Feed.raw, (size, seed));
    }

    function _tooLarge(uint256 limit) private pure returns (bytes memory) {
        return abi.encodeWithSelector(ICallRouter.ViewTooLarge.selector, limit + 1, limit);
    }

    function _error(bytes4 selector) private pure returns (bytes memory) {
        return abi.encodePacked(selector);
    }
}
