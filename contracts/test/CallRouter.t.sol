// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {ICallRouter} from "../src/calls/ICallRouter.sol";
import {IMailbox} from "../src/mailbox/IMailbox.sol";
import {Mailbox} from "../src/mailbox/Mailbox.sol";
import {CHAIN_A, CHAIN_B, CLOSED, Coordinator} from "./Coordinator.sol";
import {TwoRollups} from "./TwoRollups.sol";
import {vm} from "./Vm.sol";

contract Counter {
    uint256 public count;
    address public lastCaller;

    function add(uint256 amount) external returns (uint256) {
        require(amount > 0, "nothing to add");
        lastCaller = msg.sender;
        return count += amount;
    }

    function addTwice(Counter other) external returns (uint256) {
        return other.add(other.add(1));
    }

    function bounce(Counter other, uint256 depth) external returns (uint256) {
        if (depth == 0) return 0;
        return 1 + (address(other) == address(0) ? Counter(msg.sender) : other).bounce(Counter(address(0)), depth - 1);
    }
}

/// @notice A hostile sender of `serve`.
contract Server {
    function serveAndMeddle(ICallRouter router, uint256[] calldata callers, Counter counter) external {
        router.serve(callers);
        counter.add(100);
        router.serve(callers);
    }

    function serveWithGas(ICallRouter router, uint256[] calldata callers, uint256 gas) external {
        try router.serve{gas: gas}(callers) {} catch {}
    }
}

/// forge-config: default.isolate = true
contract CallRouterTest is TwoRollups {
    using Coordinator for Mailbox;

    address private constant ALICE = address(0xa11ce);

    Counter private onA;
    Counter private onB;
    Counter private proxy;

    function setUp() external {
        _deployRouter();
        onA = new Counter();
        onB = new Counter();
        proxy = Counter(router.createProxy(CHAIN_B, address(onB)));
    }

    function test_aCallReturnsItsResultAndArrivesFromTheCallersProxy() external {
        vm.assertEq(_commit(_add(7), _serve(CHAIN_A, 1)), abi.encode(7));
        vm.assertEq(onB.count(), 7);
        vm.assertEq(onB.lastCaller(), router.proxyOf(CHAIN_A, ALICE));
    }

    function test_aSecondCallUsesTheResultOfTheFirst() external {
        Leg memory leg = Leg(ALICE, address(onA), abi.encodeCall(onA.addTwice, (proxy)));
        vm.assertEq(_commit(leg, _serve(CHAIN_A, 2)), abi.encode(2));
    }

    function test_aWaitingCallerServesCallbacks() external {
        Leg memory leg = Leg(ALICE, address(onA), abi.encodeCall(onA.bounce, (proxy, 4)));
        vm.assertEq(_commit(leg, _serve(CHAIN_A, 1)), abi.encode(4));
    }

    function test_aRevertKeepsItsReason() external {
        _abortOnB(_add(0), _serve(CHAIN_A, 1), abi.encodeWithSignature("Error(string)", "nothing to add"));
    }

    function test_aCallIsServedNeitherTwiceNorNever() external {
        (bool twice,,) = _xt(_add(1), _serve(CHAIN_A, 2));
        (bool never,,) = _xt(_add(1), _serve(CHAIN_A, 0));
        vm.assertEq(twice || never, false);
    }

    /// forge-config: default.fuzz.runs = 48
    function testFuzz_aServerThatWithholdsGasCommitsTheWholeCallOrNothing(uint16 gas) external {
        Server server = new Server();
        bytes memory data = abi.encodeCall(server.serveWithGas, (router, _times(CHAIN_A, 1), uint256(gas) * 8));
        (bool commits,,) = _xt(_add(7), Leg(ALICE, address(server), data));
        vm.assertEq(onB.count(), commits ? 7 : 0);
    }

    /// @dev The router cannot prevent this. docs/apps/calls.md warns of it.
    function test_theServerCanActBetweenTwoCalls() external {
        Server server = new Server();
        Leg memory leg = Leg(ALICE, address(onA), abi.encodeCall(onA.addTwice, (proxy)));
        bytes memory data = abi.encodeCall(server.serveAndMeddle, (router, _times(CHAIN_A, 1), onB));
        vm.assertEq(_commit(leg, Leg(ALICE, address(server), data)), abi.encode(102));
    }

    function test_callsRunInTheOrderOfTheirNumbersHoweverTheyAreDelivered() external {
        Mailbox.Message[] memory calls = new Mailbox.Message[](2);
        calls[1] = _callFromB(0, ALICE);
        calls[0] = _callFromB(_sessionBehind(CHAIN_B, calls[1].data, 0, 2), address(0xb0b));
        mailbox.open(calls);
        router.serve(_times(CHAIN_B, 2));
        vm.assertEq(onA.lastCaller(), router.proxyOf(CHAIN_B, address(0xb0b)));
    }

    function test_onlyTheOtherRouterSendsCalls() external {
        Mailbox.Message memory forged = _callFromB(0, ALICE);
        forged.sender = address(0xbad);
        mailbox.open(forged);
        vm.expectPartialRevert(IMailbox.MessageNotFound.selector);
        router.serve(_times(CHAIN_B, 1));
    }

    function test_aSecondTransactionCannotServeTheSameCall() external {
        _commit(_add(1), _serve(CHAIN_A, 1));
        vm.chainId(CHAIN_B);
        vm.expectPartialRevert(IMailbox.MessageAlreadyRead.selector);
        router.serve(_times(CHAIN_A, 1));
    }

    function test_aSecondTransactionCannotCallTheSameRollup() external {
        _respondToOwnCall(abi.encodePacked(hex"01", keccak256(abi.encodePacked(uint256(0), _ownCall())), uint256(1)));
        proxy.add(1);
        vm.expectRevert(abi.encodeWithSelector(ICallRouter.OneTransactionPerRollup.selector, CHAIN_B));
        proxy.add(1);
    }

    function test_aTargetWithoutCodeIsRefused() external {
        Leg memory leg = Leg(ALICE, router.createProxy(CHAIN_B, address(0xdead)), hex"01");
        _abortOnB(leg, _serve(CHAIN_A, 1), abi.encodeWithSelector(Address.AddressEmptyCode.selector, address(0xdead)));
    }

    function test_nobodyForgesACaller() external {
        bytes memory forged = abi.encodeCall(router.forward, (CHAIN_A, ALICE, address(onB), ""));
        Leg memory throughItsProxy = Leg(ALICE, router.createProxy(CHAIN_B, address(router)), forged);
        _abortOnB(throughItsProxy, _serve(CHAIN_A, 1), abi.encodePacked(ICallRouter.RouterIsNoTarget.selector));

        vm.expectRevert(abi.encodeWithSelector(ICallRouter.NotAProxy.selector, address(this)));
        router.forward(CHAIN_B, address(onB), ALICE, "");
    }

    function test_aHostileRollupCannotRespondToAnotherCallOrSendHalfAMessage() external {
        bytes[4] memory responses = [abi.encodePacked(hex"01", keccak256("another call")), hex"01", hex"", hex"00aabb"];
        for (uint256 i = 0; i < responses.length; i++) {
            _respondToOwnCall(responses[i]);
            vm.expectRevert(abi.encodeWithSelector(ICallRouter.UnexpectedMessage.selector, CHAIN_B, 1));
            proxy.add(1);
        }
    }

    /// @dev The queue starts a plan from the last one's messages, and learns a leg's new Call only from this error.
    function test_aCallWhoseArgumentHasChangedFindsNoReturn() external {
        (,, Run memory b) = _xt(_add(1), _serve(CHAIN_A, 1));
        mailbox.open(b.written);
        vm.expectPartialRevert(IMailbox.MessageNotFound.selector);
        vm.prank(ALICE);
        proxy.add(2);
    }

    function test_aResultDoesNotChangeTheSessionOfTheNextCall() external {
        Leg memory leg = Leg(ALICE, address(onA), abi.encodeCall(onA.addTwice, (proxy)));
        (, Run memory first,) = _xt(leg, _serve(CHAIN_A, 2));
        (, Run memory second,) = _xt(leg, _serve(CHAIN_A, 2));
        vm.assertEq(onB.count(), 6);
        vm.assertEq(second.written[1].sessionId, first.written[1].sessionId);
    }

    function test_etherAndCallsOutsideAnXtSayWhatIsWrong() external {
        (, bytes memory reason) = address(proxy).call{value: 1}(abi.encodeCall(onB.add, (1)));
        vm.assertEq(reason, abi.encodePacked(ICallRouter.ValueNotSupported.selector));

        vm.expectRevert(CLOSED);
        proxy.add(1);
    }

    function test_aProxyStandsForAnotherRollup() external {
        vm.expectRevert(abi.encodeWithSelector(ICallRouter.NotAnotherRollup.selector, CHAIN_A));
        router.createProxy(CHAIN_A, ALICE);
    }

    function _ownCall() private view returns (bytes memory) {
        return abi.encodePacked(hex"00", this, onB, abi.encodeCall(onB.add, (1)));
    }

    function _respondToOwnCall(bytes memory data) private {
        uint256 session = _sessionBehind(CHAIN_A, _ownCall(), 1, 1);
        mailbox.open(Mailbox.Message(CHAIN_B, address(router), address(router), session, "", data));
    }

    function _sessionBehind(uint256 writer, bytes memory firstCall, uint256 open, uint256 number)
        private
        pure
        returns (uint256)
    {
        return uint256(keccak256(abi.encodePacked(uint256(0), writer, firstCall))) << 16 | open << 8 | number;
    }

    function _callFromB(uint256 session, address caller) private view returns (Mailbox.Message memory) {
        bytes memory call = abi.encodePacked(hex"00", caller, onA, abi.encodeCall(onA.add, (1)));
        return Mailbox.Message(CHAIN_B, address(router), address(router), session, "", call);
    }

    function _add(uint256 amount) private view returns (Leg memory) {
        return Leg(ALICE, address(proxy), abi.encodeCall(onB.add, (amount)));
    }
}
