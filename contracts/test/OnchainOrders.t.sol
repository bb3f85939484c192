// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ERC1155} from "@openzeppelin/contracts/token/ERC1155/ERC1155.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {ERC721} from "@openzeppelin/contracts/token/ERC721/ERC721.sol";
import {Funds} from "../src/bridge/Funds.sol";
import {ITokenBridge} from "../src/bridge/ITokenBridge.sol";
import {IOrders} from "../src/orders/IOrders.sol";
import {IPermit2} from "../src/orders/IPermit2.sol";
import {OrderExecutor} from "../src/orders/OrderExecutor.sol";
import {CHAIN_A, CHAIN_B} from "./Coordinator.sol";
import {FickleToken} from "./FickleToken.sol";
import {TwoCalls} from "./Orders.t.sol";
import {Impostor, Pool} from "./RemoteAccount.t.sol";
import {oneCall, SignedOrders} from "./SignedOrders.sol";
import {Nft, QuirkyToken} from "./TokenBridge.t.sol";
import {Vm, vm} from "./Vm.sol";

contract Tickets is ERC1155("") {
    function buy(IERC20 coin, uint256 price) external {
        coin.transferFrom(msg.sender, address(this), price);
        _mint(msg.sender, 7, 1, "");
        _mintBatch(msg.sender, new uint256[](2), new uint256[](2), "");
    }
}

contract Badges is ERC721("Badge", "B") {
    function claim() external {
        _safeMint(msg.sender, 7);
    }
}

/// @notice An order puts 100 in escrow. It pays its relayer 5, or whoever refunds it 3.
/// forge-config: default.isolate = true
contract OnchainOrdersTest is SignedOrders {
    using Funds for address;

    address private constant ETHER = address(0);
    address private constant BOB = address(0xb0b);
    address private constant KEEPER = address(0xcee9e2);
    uint256 private constant KEY = 0xa11ce;
    uint256 private constant FUNDS = 1_000;
    uint32 private constant DEADLINE = 600;
    bytes private constant REENTRY = abi.encodeWithSignature("ReentrancyGuardReentrantCall()");

    address private user = vm.addr(KEY);
    FickleToken private gold = new FickleToken();
    FickleToken private silver = new FickleToken();
    Pool private pool = new Pool();
    address[2] private inputs = [ETHER, address(gold)];

    function setUp() external {
        _deployOrders();
        _become(user);
        silver.mint(address(pool), FUNDS);
        vm.deal(address(pool), FUNDS);
    }

    function test_AFillPaysTheFeeCallsTheAppAndReturnsTheRest() external {
        for (uint256 i = 0; i < 2; i++) {
            IOrders.OnchainOrder memory it = _swap(inputs[i]);
            bytes32 id = _open(it);
            vm.assertEq(inputs[i].heldBy(orders.escrowOf(id)), 100);

            _fill(it);

            _assertStatus(id, IOrders.Status.Filled);
            vm.assertEq(inputs[i].heldBy(user), FUNDS - 85);
            vm.assertEq(inputs[i].heldBy(RELAYER), 5);
            vm.assertEq(inputs[i].heldBy(orders.escrowOf(id)) + inputs[i].heldBy(orders.executorOf(user)), 0);
        }
        vm.assertEq(silver.balanceOf(user), 2 * 160);
    }

    function test_EventsCarryTheWholeOrderAndAnIdThatDependsOnNoState() external {
        IOrders.OnchainOrder memory it = _swap(ETHER);
        bytes32 id = keccak256(abi.encode(CHAIN_A, orders, user, it));
        vm.recordLogs();
        vm.assertEq(_open(it), id);
        Vm.Log memory log = vm.getRecordedLogs()[0];
        vm.assertEq(abi.encodePacked(log.topics), abi.encode(IOrders.Open.selector, id, user));
        vm.assertEq(log.data, abi.encode(it));

        _fill(it);
        Vm.Log[] memory logs = vm.getRecordedLogs();
        log = logs[logs.length - 1];
        vm.assertEq(abi.encodePacked(log.topics), abi.encode(IOrders.OrderExecuted.selector, user, id, pool));
    }

    function test_TheMinimumHoldsOnEitherRollup() external {
        IOrders.OnchainOrder memory it = _swap(ETHER);
        it.order.receiveAtLeast = 161;
        _open(it);
        _expect(IOrders.ReceivedTooLittle.selector);
        _fill(it);

        it = _move(ETHER);
        it.order.receiveAtLeast = 96;
        _open(it);
        bytes memory reason = abi.encodeWithSelector(IOrders.ReceivedTooLittle.selector, 95, 96);
        _abortOnB(_fillLeg(it), _check(CHAIN_A, 2), reason);
        (bool commitsUnchecked,,) = _xt(_fillLeg(it), _serve(CHAIN_A, 2));
        vm.assertEq(commitsUnchecked, false);

        it.order.receiveAtLeast = 95;
        _open(it);
        _commit(_fillLeg(it), _check(CHAIN_A, 2));
        vm.assertEq(it.order.receiveToken.heldBy(BOB), 95);
    }

    function test_AContractBuysNftsWithEtherIntoItsRemoteAccountAndMovesThemOn() external {
        _become(address(new Impostor()));
        (Tickets tickets, Badges badges) = (new Tickets(), new Badges());
        (address wrapper, address account) = (bridge.wrapperOf(CHAIN_A, ETHER), bridge.accountOf(CHAIN_A, user));
        ITokenBridge.Call[] memory calls = new ITokenBridge.Call[](2);
        calls[0] = oneCall(address(tickets), wrapper, abi.encodeCall(tickets.buy, (IERC20(wrapper), 60)))[0];
        calls[1] = ITokenBridge.Call(address(badges), ETHER, 0, 0, abi.encodeCall(badges.claim, ()));
        IOrders.OnchainOrder memory it = _route(calls);
        _open(it);
        _commit(_fillLeg(it), _serve(CHAIN_A, 2));
        vm.assertEq(tickets.balanceOf(account, 7), 1);
        vm.assertEq(badges.ownerOf(7), account);
        vm.assertEq(user.balance, FUNDS - 65);

        bytes memory gift = abi.encodeCall(tickets.safeTransferFrom, (account, BOB, 7, 1, ""));
        it = _route(oneCall(address(tickets), ETHER, gift));
        _open(it);
        _commit(_fillLeg(it), _serve(CHAIN_A, 1));
        vm.assertEq(tickets.balanceOf(BOB, 7), 1);
    }

    function test_AnOrderIsFilledOnceUntilItsDeadlineAndThenNeverRefunded() external {
        IOrders.OnchainOrder memory it = _swap(ETHER);
        bytes32 id = _open(it);
        vm.warp(DEADLINE);
        _expect(IOrders.RefundTooEarly.selector);
        _refund(id, user, user);
        _fill(it);

        _assertClosed(it, id, IOrders.Status.Filled);
    }

    function test_AnOrderIsRefundedOnceAfterItsDeadlineAndThenNeverFilled() external {
        for (uint256 i = 0; i < 2; i++) {
            vm.warp(1);
            IOrders.OnchainOrder memory it = _swap(inputs[i]);
            bytes32 id = _open(it);
            vm.warp(DEADLINE + 1);
            _expect(IOrders.FillDeadlinePassed.selector);
            _fill(it);

            vm.recordLogs();
            _refund(id, BOB, KEEPER);

            vm.assertEq(vm.getRecordedLogs()[0].data, abi.encode(inputs[i], 97, 3));
            vm.assertEq(inputs[i].heldBy(user), FUNDS - 3);
            vm.assertEq(inputs[i].heldBy(KEEPER), 3);
            _assertClosed(it, id, IOrders.Status.Refunded);
        }
    }

    function test_AFillNeedsTheVeryOrderOfTheVeryUserOnItsRollup() external {
        IOrders.OnchainOrder memory it = _swap(ETHER);
        _open(it);
        _expect(IOrders.OrderNotOpen.selector);
        orders.fill(BOB, it);
        vm.chainId(CHAIN_B);
        _expect(IOrders.OrderNotOpen.selector);
        _fill(it);
        vm.chainId(CHAIN_A);
        it.order.relayer = BOB;
        _expect(IOrders.OrderNotOpen.selector);
        _fill(it);
    }

    function test_OpenRefusesAnOrderThatCouldNeverEndWell() external {
        IOrders.OnchainOrder memory it = _swap(ETHER);
        it.fillDeadline = 1;
        _refuses(it, IOrders.InvalidFillDeadline.selector);
        it.fillDeadline = 2 + 7 days;
        _refuses(it, IOrders.InvalidFillDeadline.selector);
        (it.fillDeadline, it.refundFee) = (1 + 7 days, 101);
        _refuses(it, IOrders.FeeAboveAmount.selector);
        (it.refundFee, it.order.fee) = (100, 101);
        _refuses(it, IOrders.FeeAboveAmount.selector);
        (it.order.feeFromProceeds, it.order.receiveToken) = (true, ETHER);
        _refuses(it, IOrders.NoProceedsForFee.selector);

        _expect(Funds.WrongValue.selector);
        orders.open{value: 99}(_swap(ETHER));
        _expect(Funds.WrongValue.selector);
        orders.open{value: 100}(_swap(address(gold)));
        _refuses(_swap(BOB), IOrders.NotAToken.selector);
        _refuses(_swap(address(new Nft(user, address(orders)))), IOrders.NotAToken.selector);
        QuirkyToken greedy = new QuirkyToken(user);
        greedy.set(QuirkyToken.Quirk.FeeOnTop);
        vm.prank(user);
        greedy.approve(address(orders), 100);
        _refuses(_swap(address(greedy)), IOrders.TokenTookMore.selector);
    }

    function test_NoEtherFeeGoesToAnAddressThatCannotSpend() external {
        IOrders.OnchainOrder memory it = _swap(ETHER);
        it.order.relayer = address(0);
        _refuses(it, ITokenBridge.ReceiverCannotSpend.selector);

        it.order.fee = 0;
        bytes32 id = _open(it);
        vm.warp(DEADLINE + 1);
        _expect(ITokenBridge.ReceiverCannotSpend.selector);
        _refund(id, BOB, address(0));
    }

    function test_AFeeComesFromProceedsInEtherAndTheMinimumCountsAfterIt() external {
        address executor = orders.executorOf(user);
        vm.deal(executor, 50);
        IOrders.OnchainOrder memory it = _swap(address(gold));
        it.order = _sale(address(gold), 80, 156);
        _open(it);
        _expect(IOrders.ReceivedTooLittle.selector);
        _fill(it);

        it.order.receiveAtLeast = 155;
        _open(it);
        _fill(it);
        vm.assertEq(abi.encode(BOB.balance, RELAYER.balance, executor.balance), abi.encode(155, 5, 50));
    }

    function test_ASignedOrderMayNameEtherOnlyToSpendNothing() external {
        Signed memory it = _signed(ETHER, 1, _sale(ETHER, 0, 155));
        _abortOnA(_execute(_sign(it, KEY)), _serve(CHAIN_A, 0), abi.encodePacked(IOrders.NoSignedEther.selector));

        it.permit.permitted.amount = 0;
        _commit(_execute(_sign(it, KEY)), _serve(CHAIN_A, 0));
        vm.assertEq(abi.encode(BOB.balance, RELAYER.balance), abi.encode(155, 5));
        _abortOnA(_execute(it), _serve(CHAIN_A, 0), abi.encodePacked(IPermit2.InvalidNonce.selector));
    }

    function test_AnAppWithoutCodeGetsNoEther() external {
        IOrders.OnchainOrder memory it = _swap(ETHER);
        (it.order.app, it.order.receiveAtLeast) = (BOB, 0);
        _open(it);
        vm.expectRevert(abi.encodeWithSelector(IOrders.AddressEmptyCode.selector, BOB));
        _fill(it);
    }

    function test_AUserThatRejectsEtherNamesAnotherReceiverForItsRefund() external {
        _become(address(silver));
        IOrders.OnchainOrder memory it = _swap(ETHER);
        it.order.receiveAtLeast = 0;
        it.order.data = abi.encodeCall(pool.trade, (ETHER, 80, ETHER, 0));
        bytes32 id = _open(it);
        vm.expectRevert(abi.encodeWithSignature("FailedCall()"));
        _fill(it);
        vm.warp(DEADLINE + 1);
        vm.expectRevert(abi.encodeWithSignature("FailedCall()"));
        _refund(id, KEEPER, KEEPER);

        _refund(id, user, BOB);
        vm.assertEq(BOB.balance, 100);
    }

    function test_ADonationCannotBlockAUserThatRejectsEther() external {
        _become(address(silver));
        IOrders.OnchainOrder memory it = _move(ETHER);
        bytes32 id = _open(it);
        vm.deal(orders.escrowOf(id), 101);
        vm.deal(orders.executorOf(user), 1);

        _commit(_fillLeg(it), _serve(CHAIN_A, 2));
    }

    function test_ABlockedUserNamesAnotherReceiverForItsRefund() external {
        bytes32 id = _open(_swap(address(gold)));
        gold.blockReceiver(user);
        vm.warp(DEADLINE + 1);
        vm.expectRevert(abi.encodeWithSignature("Error(string)", "refused"));
        _refund(id, KEEPER, KEEPER);

        _refund(id, user, BOB);
        vm.assertEq(gold.balanceOf(BOB), 100);
    }

    /// @dev A tax of 10 % leaves 90 in the escrow, 81 with the executor, 76 after the fee, and 69 in the bridge.
    function test_AnOrderMovesWhatArrivesOfATaxedTokenWhateverIsDonated() external {
        gold.tax(10);
        IOrders.OnchainOrder memory it = _move(address(gold));
        bytes32 id = _open(it);
        for (uint256 donation = 0; donation <= 50; donation += 10) {
            uint256 state = vm.snapshotState();
            gold.mint(orders.escrowOf(id), donation);
            gold.mint(orders.executorOf(user), donation);
            _commit(_fillLeg(it), _serve(CHAIN_A, 2));
            vm.assertEq(it.order.receiveToken.heldBy(BOB), 69);
            vm.revertToState(state);
        }
    }

    /// @dev A tax of 10 % leaves 90 with the executor, 85 after the fee, and 77 in the bridge.
    function test_ASignedOrderMovesWhatArrivesOfATaxedTokenWhateverIsDonated() external {
        gold.tax(10);
        Signed memory it = _sign(_signed(address(gold), 100, _move(address(gold)).order), KEY);
        for (uint256 donation = 0; donation <= 12; donation += 4) {
            uint256 state = vm.snapshotState();
            gold.mint(orders.executorOf(user), donation);
            _commit(_execute(it), _serve(CHAIN_A, 2));
            vm.assertEq(it.order.receiveToken.heldBy(BOB), 77);
            vm.revertToState(state);
        }
    }

    function test_OneOrdersTaxDoesNotReduceTheNextOrderOfTheTransaction() external {
        gold.tax(10);
        IOrders.OnchainOrder memory taxed = _move(address(gold));
        _open(taxed);
        gold.tax(0);
        IOrders.OnchainOrder memory whole = _move(address(gold));
        whole.nonce++;
        _open(whole);

        (Leg memory first, Leg memory second) = (_fillLeg(taxed), _fillLeg(whole));
        bytes memory both = abi.encodeCall(TwoCalls.run, (first.to, first.data, second.to, second.data));
        _commit(Leg(KEEPER, address(new TwoCalls()), both), _serve(CHAIN_A, 3));
        vm.assertEq(whole.order.receiveToken.heldBy(BOB), 85 + 95);
    }

    function test_OnlyATaxLetsTheBridgeMoveLessThanItIsAsked() external {
        IOrders.OnchainOrder memory it = _move(address(gold));
        it.order.fee = 6;
        _open(it);
        string memory tooMuch = "ERC20InsufficientAllowance(address,uint256,uint256)";
        _abortOnA(_fillLeg(it), _serve(CHAIN_A, 2), abi.encodeWithSignature(tooMuch, bridge, 94, 95));
        gold.tax(10);
        _abortOnA(_fillLeg(it), _serve(CHAIN_A, 2), abi.encodeWithSignature(tooMuch, bridge, 94, 95));
    }

    function test_EachEscrowBearsItsOwnLossAndKeepsItsOwnGain() external {
        IOrders.OnchainOrder memory it = _swap(address(gold));
        bytes32 first = _open(it);
        gold.rebase(50);
        it.nonce++;
        bytes32 second = _open(it);
        gold.rebase(100);
        vm.warp(DEADLINE + 1);

        _refund(second, user, BOB);
        vm.assertEq(gold.balanceOf(BOB), 200);
        gold.rebase(2);
        _refund(first, KEEPER, KEEPER);
        vm.assertEq(gold.balanceOf(KEEPER), 2);
    }

    function test_NoAppAndNoReceiverOfEtherEntersOrdersAgain() external {
        Impostor impostor = new Impostor();
        _become(address(impostor));
        IOrders.OnchainOrder memory it = _swap(ETHER);
        (it.order.app, it.order.receiveAtLeast) = (user, 0);
        bytes32 other = _open(it);
        bytes[4] memory attempts = [
            abi.encodeCall(orders.fill, (user, it)),
            abi.encodeCall(orders.open, (it)),
            abi.encodeCall(orders.refund, (other, BOB)),
            abi.encodeCall(orders.withdraw, (ETHER, BOB))
        ];
        for (uint256 i = 0; i < attempts.length; i++) {
            impostor.plan(address(orders), attempts[i]);
            it.nonce++;
            _open(it);
            _fill(it);
            vm.assertEq(impostor.response(), REENTRY);
        }

        impostor.plan(address(orders), attempts[2]);
        vm.warp(DEADLINE + 1);
        _refund(other, BOB, user);
        vm.assertEq(impostor.response(), REENTRY);
    }

    function test_OnlyItsUserEmptiesAnExecutor() external {
        address executor = orders.executorOf(user);
        gold.mint(executor, 7);
        vm.deal(executor, 7);
        for (uint256 i = 0; i < 2; i++) {
            orders.withdraw(inputs[i], KEEPER);
            _expect(OrderExecutor.NotOrders.selector);
            OrderExecutor(payable(executor)).pay(inputs[i], KEEPER, 7);
            _expect(ITokenBridge.ReceiverCannotSpend.selector);
            vm.prank(user);
            orders.withdraw(inputs[i], address(bridge));

            vm.prank(user);
            orders.withdraw(inputs[i], BOB);
            vm.assertEq(inputs[i].heldBy(BOB), 7);
        }
    }

    function test_AUserRescuesAnInputThatNoRefundCanPayOut() external {
        bytes32 id = _open(_swap(address(gold)));
        gold.cap(60);
        gold.returnFalse();
        vm.warp(DEADLINE);
        vm.assertEq(bytes4(_rescue(id, user, address(gold), 1)), IOrders.RefundTooEarly.selector);
        vm.warp(DEADLINE + 1);
        vm.expectRevert(abi.encodeWithSignature("Error(string)", "refused"));
        _refund(id, user, BOB);
        vm.assertEq(_rescue(id, BOB, address(gold), 1), abi.encodeWithSelector(IOrders.NotTheUser.selector, BOB));
        vm.assertEq(_rescue(id, user, address(gold), 61), abi.encodeWithSignature("Error(string)", "refused"));

        _rescue(id, user, address(gold), 60);
        _rescue(id, user, address(gold), 40);
        vm.assertEq(gold.balanceOf(BOB), 100);
        _assertStatus(id, IOrders.Status.Refunded);
    }

    function test_AUserRescuesWhatIsLeftInTheEscrowOfAFilledOrder() external {
        IOrders.OnchainOrder memory it = _swap(address(gold));
        bytes32 id = _open(it);
        gold.mint(orders.escrowOf(id), 7);
        vm.deal(orders.escrowOf(id), 8);
        _fill(it);

        _rescue(id, user, address(gold), 7);
        _rescue(id, user, ETHER, 8);
        vm.assertEq(abi.encode(gold.balanceOf(BOB), BOB.balance), abi.encode(7, 8));
        _assertStatus(id, IOrders.Status.Filled);
    }

    function _become(address account) private {
        user = account;
        vm.deal(user, FUNDS);
        gold.mint(user, FUNDS);
        vm.prank(user);
        gold.approve(address(orders), type(uint256).max);
        vm.prank(user);
        gold.approve(address(permit2), type(uint256).max);
    }

    /// @dev Sells 80 for 160 silver, which the user gets on A.
    function _swap(address token) private view returns (IOrders.OnchainOrder memory it) {
        bytes memory data = abi.encodeCall(pool.tradeFor, (token, 80, address(silver), 160, user));
        (it.token, it.amount, it.fillDeadline, it.refundFee) = (token, 100, DEADLINE, 3);
        it.order = IOrders.Order(address(pool), data, user, CHAIN_A, address(silver), 160, RELAYER, 5, false);
    }

    /// @dev Sells a token for 160 wei, which pay the fee. Bob gets the rest.
    function _sale(address token, uint256 amount, uint256 atLeast) private view returns (IOrders.Order memory) {
        bytes memory data = abi.encodeCall(pool.trade, (token, amount, ETHER, 160));
        return IOrders.Order(address(pool), data, BOB, CHAIN_A, ETHER, atLeast, RELAYER, 5, true);
    }

    /// @dev Sends 95 to Bob on B.
    function _move(address token) private view returns (IOrders.OnchainOrder memory it) {
        it = _swap(token);
        bytes memory data = abi.encodeCall(bridge.send, (CHAIN_B, token, 95, BOB));
        address wrapper = bridge.wrapperOf(CHAIN_A, token);
        it.order = IOrders.Order(address(bridge), data, BOB, CHAIN_B, wrapper, 0, RELAYER, 5, false);
    }

    function _route(ITokenBridge.Call[] memory calls) private view returns (IOrders.OnchainOrder memory it) {
        ITokenBridge.Request memory request = ITokenBridge.Request(CHAIN_B, ETHER, 95, calls, CHAIN_A, ETHER, 0, user);
        it = _move(ETHER);
        it.order.data = abi.encodeCall(bridge.sendAndCall, (request));
    }

    function _signed(address token, uint256 amount, IOrders.Order memory order) private view returns (Signed memory) {
        IPermit2.TokenPermissions memory permitted = IPermit2.TokenPermissions(token, amount);
        return Signed(user, IPermit2.PermitTransferFrom(permitted, 0, 1e9), order, "", "");
    }

    function _open(IOrders.OnchainOrder memory it) private returns (bytes32) {
        vm.prank(user);
        return orders.open{value: it.token == ETHER ? it.amount : 0}(it);
    }

    function _fill(IOrders.OnchainOrder memory it) private {
        orders.fill(user, it);
    }

    function _fillLeg(IOrders.OnchainOrder memory it) private view returns (Leg memory) {
        return Leg(KEEPER, address(orders), abi.encodeCall(orders.fill, (user, it)));
    }

    function _refund(bytes32 id, address caller, address to) private {
        vm.prank(caller);
        orders.refund(id, to);
    }

    function _rescue(bytes32 id, address caller, address token, uint256 amount) private returns (bytes memory refusal) {
        vm.prank(caller);
        (, refusal) = address(orders).call(abi.encodeCall(orders.rescue, (id, token, amount, BOB)));
    }

    function _expect(bytes4 reason) private {
        vm.expectPartialRevert(reason);
    }

    function _refuses(IOrders.OnchainOrder memory it, bytes4 reason) private {
        _expect(reason);
        _open(it);
    }

    function _assertStatus(bytes32 id, IOrders.Status expected) private view {
        (,, IOrders.Status status,,) = orders.escrows(id);
        vm.assertEq(uint256(status), uint256(expected));
    }

    /// @dev Also turns the clock back, so that the deadline is not what refuses the calls.
    function _assertClosed(IOrders.OnchainOrder memory it, bytes32 id, IOrders.Status status) private {
        bytes memory reason = abi.encodeWithSelector(IOrders.OrderNotOpen.selector, id, status);
        vm.warp(DEADLINE + 1);
        vm.expectRevert(reason);
        _refund(id, KEEPER, KEEPER);
        vm.warp(1);
        vm.expectRevert(reason);
        _fill(it);
        _refuses(it, IOrders.OrderExists.selector);
    }
}
