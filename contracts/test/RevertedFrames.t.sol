// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
import {ICallRouter} from "../src/calls/ICallRouter.sol";
import {IMailbox} from "../src/mailbox/IMailbox.sol";
import {CHAIN_A, CHAIN_B, Coordinator, Mailbox} from "./Coordinator.sol";
import {TwoRollups} from "./TwoRollups.sol";
import {vm} from "./Vm.sol";

contract Doubler {
    uint256 private posted;

    function double(uint256 number) external pure returns (uint256) {
        return 2 * number;
    }

    function set(uint256 number) external {
        posted = number;
    }

    function doublePosted() external view returns (uint256) {
        return 2 * posted;
    }

    function doubleByCallback() external returns (uint256) {
        return 2 * Asker(msg.sender).tell();
    }
}

enum Way {
    Argument,
    Post,
    Callback
}

/// @notice Has a doubler of its own on B double a number. `quote` does so in a frame that reverts with the result.
contract Asker {
    ICallRouter private immutable router;
    address private immutable doubler;
    uint256 private number;
    bool private lies;
    uint256 public stored;

    constructor(ICallRouter router_, Doubler doubler_) {
        (router, doubler) = (router_, address(doubler_));
    }

    function ask(Way way, uint256 number_) public returns (uint256) {
        number = number_;
        bytes memory data = abi.encodeCall(Doubler.double, (number));
        if (way == Way.Callback) data = abi.encodeCall(Doubler.doubleByCallback, ());
        if (way == Way.Post) {
            router.post(CHAIN_B, doubler, abi.encodeCall(Doubler.set, (number)));
            data = abi.encodeCall(Doubler.doublePosted, ());
        }
        (bool succeeded, bytes memory output) = router.createProxy(CHAIN_B, doubler).call(data);
        if (!succeeded) LowLevelCall.bubbleRevert(output);
        return abi.decode(output, (uint256));
    }

    function tell() external returns (uint256) {
        if (lies) LowLevelCall.bubbleRevert(abi.encode(666));
        return number++;
    }

    function lie(bool lies_) external {
        lies = lies_;
    }

    function askAndRevert(Way way) external {
        LowLevelCall.bubbleRevert(abi.encode(ask(way, 1)));
    }

    function quote(Way way) external {
        try this.askAndRevert(way) {}
        catch (bytes memory output) {
            if (output.length != 32) LowLevelCall.bubbleRevert(output);
            stored = abi.decode(output, (uint256));
        }
    }
}

/// @notice A victim quotes twice 1, and a stranger then has 333 doubled. The victim must never store 666.
/// forge-config: default.isolate = true
contract RevertedFramesTest is TwoRollups {
    using Coordinator for Mailbox;

    Asker private victim;
    Asker private stranger;

    function setUp() external {
        _deployRouter();
        victim = new Asker(router, new Doubler());
        stranger = new Asker(router, new Doubler());
    }

    function test_AQuoteDoesNotGetTheResultOfAnotherCall() external {
        _assertMessageMissing(Way.Argument, stranger, Way.Argument);
    }

    function test_AQuoteDoesNotRunTheCallbackOfAnotherCall() external {
        _assertMessageMissing(Way.Argument, stranger, Way.Callback);
    }

    function test_AQuoteDoesNotGetTheResultOfTheSameCallBehindAnotherPost() external {
        _assertMessageMissing(Way.Post, victim, Way.Post);
    }

    function test_AQuoteDoesNotGetTheResultOfTheSameCallWithAnotherResponseToItsCallback() external {
        _assertMessageMissing(Way.Callback, victim, Way.Callback);
    }

    function test_AQuoteGetsItsResultIfTheSameConversationFollows() external {
        _deliverPlanOf(victim, Way.Callback, 1);
        this.quoteAndAsk(Way.Callback, victim, Way.Callback, 1);
        vm.assertEq(victim.stored(), 2);
    }

    function quoteAndAsk(Way quoted, Asker asker, Way way, uint256 number) external {
        stranger.lie(true);
        victim.quote(quoted);
        stranger.lie(false);
        asker.ask(way, number);
    }

    function _assertMessageMissing(Way quoted, Asker asker, Way way) private {
        _deliverPlanOf(asker, way, 333);
        (, bytes memory reason) = address(this).call(abi.encodeCall(this.quoteAndAsk, (quoted, asker, way, 333)));
        vm.assertEq(victim.stored(), 0);
        vm.assertEq(bytes32(bytes4(reason)), bytes32(IMailbox.MessageNotFound.selector));
    }

    /// @dev B sees only the messages that no revert has undone.
    function _deliverPlanOf(Asker asker, Way way, uint256 number) private {
        Leg memory leg = Leg(address(0xbad), address(asker), abi.encodeCall(asker.ask, (way, number)));
        (bool commits,, Run memory b) = _xt(leg, _serve(CHAIN_A, way == Way.Post ? 2 : 1));
        vm.assertEq(commits, true);
        mailbox.open(b.written);
    }
}
