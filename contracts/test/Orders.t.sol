// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20Errors} from "@openzeppelin/contracts/interfaces/draft-IERC6093.sol";
import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Permit.sol";
import {IERC20, SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {IPermit2} from "../src/orders/IPermit2.sol";
import {ITokenBridge} from "../src/bridge/ITokenBridge.sol";
import {IOrders} from "../src/orders/IOrders.sol";
import {CHAIN_A, CHAIN_B, CLOSED} from "./Coordinator.sol";
import {oneCall, SignedOrders} from "./SignedOrders.sol";
import {vm} from "./Vm.sol";

contract OddToken is ERC20("Token", "T"), ERC20Permit("Token") {
    bool private _omitsReturn;
    uint256 private _toll;
    bool private _refuses;
    bool private _isStrict;
    address private _hooked;
    address private _hookTarget;
    bytes private _hook;

    function mint(address to, uint256 amount) external {
        _mint(to, amount);
    }

    /// @notice Makes a call whenever `receiver` is paid, as that receiver's ERC-777 hook could.
    function hook(address receiver, address target, bytes calldata data) external {
        (_hooked, _hookTarget, _hook) = (receiver, target, data);
    }

    /// @param omitsReturn transfers and approvals return no value
    /// @param toll each transfer burns this much of what arrives
    function behave(bool omitsReturn, uint256 toll) external {
        (_omitsReturn, _toll) = (omitsReturn, toll);
    }

    /// @notice Makes each transfer do nothing and return false.
    function refuse() external {
        _refuses = true;
    }

    function transfer(address to, uint256 amount) public override returns (bool) {
        return _returnValue(!_refuses && super.transfer(to, amount));
    }

    /// @notice Lets an allowance change only from or to zero, as USDT does, and refuses a needless zero.
    function beStrict() external {
        _isStrict = true;
    }

    function approve(address spender, uint256 amount) public override returns (bool) {
        require(!_isStrict || (amount == 0) != (allowance(msg.sender, spender) == 0));
        return _returnValue(super.approve(spender, amount));
    }

    function _update(address from, address to, uint256 amount) internal override {
        super._update(from, to, amount);
        if (_toll > 0) super._update(to, address(0), _toll);
        if (to == _hooked && _hook.length > 0) Address.functionCall(_hookTarget, _hook);
    }

    function _returnValue(bool value) private view returns (bool) {
        if (!_omitsReturn) return value;
        assembly ("memory-safe") {
            return(0, 0)
        }
    }
}

/// @notice Takes one token, and has twice as much of another one minted, here or through a proxy.
contract Doubler {
    function swap(IERC20 tokenIn, OddToken tokenOut, uint256 amount, address to) external returns (uint256) {
        SafeERC20.safeTransferFrom(tokenIn, msg.sender, address(this), amount);
        tokenOut.mint(to, 2 * amount);
        return 2 * amount;
    }
}

/// @notice Moves its ether from A to B, and gives all those wrappers to its next caller.
contract Seller {
    constructor() payable {}

    function stock(ITokenBridge bridge) external {
        bridge.send{value: address(this).balance}(CHAIN_B, address(0), address(this).balance, address(this));
    }

    function pay(IERC20 wrapper) external {
        SafeERC20.safeTransfer(wrapper, msg.sender, wrapper.balanceOf(address(this)));
    }
}

/// @notice Lets a relayer make two calls in one transaction.
contract TwoCalls {
    function run(address first, bytes calldata ofFirst, address second, bytes calldata ofSecond) external {
        Address.functionCall(first, ofFirst);
        Address.functionCall(second, ofSecond);
    }
}

contract SmartWallet {
    address private immutable _signer;

    constructor(address signer) {
        _signer = signer;
    }

    function isValidSignature(bytes32 digest, bytes calldata signature) external view returns (bytes4) {
        address signer = ECDSA.recover(digest, bytes32(signature[:32]), bytes32(signature[32:]));
        return signer == _signer ? this.isValidSignature.selector : bytes4(0);
    }
}

/// @notice Takes only a v of 1, which tells a Safe that an owner has approved the hash.
contract ApprovedHashWallet {
    function isValidSignature(bytes32, bytes calldata signature) external pure returns (bytes4) {
        return signature[64] == 0x01 ? this.isValidSignature.selector : bytes4(0);
    }
}

/// forge-config: default.isolate = true
contract OrdersTest is SignedOrders {
    uint256 private constant KEY = 0xa11ce;
    uint256 private constant FUNDS = 1_000;

    OddToken private tokenIn;
    OddToken private tokenOut;
    OddToken private tokenOutProxy;
    Doubler private app;
    address private alice = vm.addr(KEY);

    function setUp() external {
        _deployOrders();
        (tokenIn, tokenOut, app) = (new OddToken(), new OddToken(), new Doubler());
        tokenOutProxy = OddToken(router.createProxy(CHAIN_B, address(tokenOut)));
        _fund(alice);
    }

    function test_oneSignatureSwapsPaysTheFeeAndReturnsTheRest() external {
        bytes memory result = _commit(_execute(_sign(_swap(alice))), _check(1));
        vm.assertEq(result, abi.encode(abi.encode(160)));
        vm.assertEq(tokenIn.balanceOf(alice), FUNDS - 85);
        vm.assertEq(tokenIn.balanceOf(RELAYER), 5);
        vm.assertEq(tokenOut.balanceOf(alice), 160);
    }

    /// forge-config: default.fuzz.runs = 24
    function testFuzz_nobodyLosesMoreOrGetsLessThanTheySigned(uint8[4][3] calldata numbers) external {
        for (uint256 i = 0; i < numbers.length; i++) {
            (uint256 amount, uint256 spent, uint256 fee) = (numbers[i][0], numbers[i][1] / 2, numbers[i][2] / 8);
            Signed memory it = _swap(alice);
            it.permit = IPermit2.PermitTransferFrom(IPermit2.TokenPermissions(address(tokenIn), amount), i, 1e18);
            it.order.data = abi.encodeCall(app.swap, (tokenIn, tokenOutProxy, spent, alice));
            (it.order.fee, it.order.receiveAtLeast) = (fee, uint256(numbers[i][3] / 2) + 1);
            uint256[2] memory before = [tokenIn.balanceOf(alice), tokenOut.balanceOf(alice)];

            (bool commits,,) = _xt(_execute(_sign(it)), _check(1));

            vm.assertEq(commits, spent + fee <= amount && 2 * spent >= it.order.receiveAtLeast);
            vm.assertEq(before[0] - tokenIn.balanceOf(alice), commits ? spent + fee : 0);
            vm.assertEq(tokenOut.balanceOf(alice) - before[1], commits ? 2 * spent : 0);
        }
    }

    function test_theMinimumHoldsOnTheOtherRollupAndOnTheSame() external {
        bytes memory reason = abi.encodeWithSelector(IOrders.ReceivedTooLittle.selector, 160, 161);
        Signed memory it = _swap(alice);
        it.order.receiveAtLeast = 161;
        _abortOnB(_execute(_sign(it)), _check(1), reason);

        it.order.receiveChainId = CHAIN_A;
        it.order.data = abi.encodeCall(app.swap, (tokenIn, tokenOut, 80, alice));
        _abortOnA(_execute(_sign(it)), _serve(CHAIN_A, 0), reason);
    }

    function test_nobodyHoldsATokenThatDoesNotExistYet() external {
        Signed memory it = _swap(alice);
        (it.order.receiveToken, it.order.receiveAtLeast) = (address(0xdead), 1);
        _abortOnB(_execute(_sign(it)), _check(1), abi.encodeWithSelector(IOrders.ReceivedTooLittle.selector, 0, 1));
    }

    function test_aRelayerCannotSkipTheCheck() external {
        Signed memory it = _swap(alice);
        it.order.receiveAtLeast = 161;
        (bool commits, Run memory a, Run memory b) = _xt(_execute(_sign(it)), _serve(CHAIN_A, 1));
        vm.assertEq(a.success && b.success, true);
        vm.assertEq(commits, false);
    }

    function test_aCallThatTheRelayerAddsMeetsNoMinimum() external {
        bytes memory loan = abi.encodeCall(tokenOut.mint, (alice, 1));
        _meetsNoMinimum(Leg(RELAYER, address(router), abi.encodeCall(router.post, (CHAIN_B, address(tokenOut), loan))));
    }

    function test_aCallThatTheRelayerMakesWhenItIsPaidMeetsNoMinimum() external {
        bytes memory loan = abi.encodeCall(tokenOut.mint, (alice, 1));
        tokenIn.hook(RELAYER, address(router), abi.encodeCall(router.post, (CHAIN_B, address(tokenOut), loan)));
        Signed memory it = _swap(alice);
        it.order.receiveAtLeast = 161;

        (bool commits,,) = _xt(_execute(_sign(it)), _check(2));

        vm.assertEq(commits, false);
    }

    function test_anotherOrderForTheSameReceiverMeetsNoMinimum() external {
        Signed memory other = _swap(alice);
        (other.user, other.order.receiveAtLeast) = (vm.addr(2), 0);
        _fund(other.user);
        _meetsNoMinimum(_execute(_sign(other, 2)));
    }

    function test_aRelayerCannotAddACallFromAThirdRollup() external {
        uint256[] memory callers = _times(CHAIN_A, 2);
        callers[1] = 99999;
        Leg memory check = Leg(RELAYER, address(orders), abi.encodeCall(orders.serve, (CHAIN_A, callers)));
        bytes memory reason = abi.encodeWithSelector(IOrders.NotTheOrigin.selector, CHAIN_A, 99999);
        _abortOnB(_execute(_sign(_swap(alice))), check, reason);
    }

    /// @dev The relayer's contract on B would serve the order's call itself, and then pay the user's own rewards.
    function test_aThirdRollupCannotServeTheOrdersCallsInsideItsOwn() external {
        Leg memory check = Leg(RELAYER, address(orders), abi.encodeCall(orders.serve, (CHAIN_A, _times(99999, 1))));
        bytes memory reason = abi.encodeWithSelector(IOrders.NotTheOrigin.selector, CHAIN_A, 99999);
        _abortOnB(_execute(_sign(_swap(alice))), check, reason);
    }

    function test_aCallOfTheOrderCannotServeAThirdRollupInside() external {
        bytes memory nested = _serve(99999, 1).data;
        Signed memory it = _swap(alice);
        it.order.app = router.createProxy(CHAIN_B, address(new TwoCalls()));
        it.order.data = abi.encodeCall(TwoCalls.run, (address(router), nested, address(router), nested));
        _abortOnB(_execute(_sign(it)), _check(1), abi.encodeWithSignature("NestedServe()"));
    }

    function test_aReplayedExpiredOrAlteredOrderIsRefused() external {
        Signed memory it = _sign(_swap(alice));
        it.order.fee++;
        _abortOnA(_execute(it), _check(1), abi.encodePacked(IPermit2.InvalidSigner.selector));

        it.order.fee--;
        _commit(_execute(it), _check(1));
        _abortOnA(_execute(it), _check(1), abi.encodePacked(IPermit2.InvalidNonce.selector));

        (it.permit.nonce, it.permit.deadline) = (1, 0);
        _abortOnA(_execute(_sign(it)), _check(1), abi.encodeWithSelector(IPermit2.SignatureExpired.selector, 0));
    }

    function test_anOrderWithAMinimumElsewhereDoesNotRunOutsideAnXt() external {
        Signed memory it = _swap(alice);
        it.order.data = abi.encodeCall(app.swap, (tokenIn, tokenOut, 80, alice));
        _sign(it);
        vm.expectRevert(CLOSED);
        orders.execute(it.user, it.permit, it.order, it.signature, "");
    }

    function test_aSignatureHoldsOnlyOnItsOwnRollupAndForItsOwnUser() external {
        bytes memory reason = abi.encodePacked(IPermit2.InvalidSigner.selector);
        Signed memory it = _sign(_swap(alice));
        _abortOnB(_check(CHAIN_B, 1), _execute(it), reason);

        it.user = address(0xb0b);
        _fund(it.user);
        _abortOnA(_execute(it), _check(1), reason);
    }

    function test_aThiefWhoSendsTheOrderGetsNothing() external {
        Leg memory leg = _execute(_sign(_swap(alice)));
        leg.from = address(0xbad);
        _commit(leg, _check(1));
        vm.assertEq(tokenIn.balanceOf(leg.from), 0);
        vm.assertEq(tokenIn.balanceOf(RELAYER), 5);
        vm.assertEq(tokenOut.balanceOf(alice), 160);
    }

    function test_nobodyElseCommandsTheExecutor() external {
        address executor = orders.executorOf(alice);
        tokenIn.mint(executor, 1);
        (bool success,) = executor.call(abi.encodePacked(tokenIn, abi.encodeCall(tokenIn.transfer, (RELAYER, 1))));
        vm.assertEq(success, false);
    }

    function test_theFeeIsAPartOfTheAmount() external {
        Signed memory it = _swap(alice);
        it.order.fee = 101;
        _abortOnA(_execute(_sign(it)), _check(1), abi.encodeWithSelector(IOrders.FeeAboveAmount.selector, 101, 100));
    }

    function test_anAppCannotTakeWhatAnEarlierOrderLeftWithTheExecutor() external {
        tokenIn.mint(orders.executorOf(alice), 500);
        Signed memory greedy = _swap(alice);
        greedy.order.data = abi.encodeCall(app.swap, (tokenIn, tokenOutProxy, 96, alice));
        bytes memory reason = abi.encodeWithSelector(IERC20Errors.ERC20InsufficientAllowance.selector, app, 95, 96);
        _abortOnA(_execute(_sign(greedy)), _check(1), reason);

        _commit(_execute(_sign(_swap(alice))), _check(1));
        vm.assertEq(tokenIn.balanceOf(alice), FUNDS - 85 + 500);
        vm.assertEq(tokenIn.allowance(orders.executorOf(alice), address(app)), 0);
    }

    function test_anAppThatTakesTheTokensAndCallsNobodyIsRefused() external {
        Signed memory it = _swap(alice);
        (it.order.app, it.order.data) = (address(tokenIn), abi.encodeCall(tokenIn.transfer, (address(app), 95)));
        _abortOnB(_execute(_sign(it)), _check(0), abi.encodeWithSelector(IOrders.ReceivedTooLittle.selector, 0, 160));
    }

    function test_anOrderCannotSpendAStolenSignature() external {
        address wallet = address(new SmartWallet(alice));
        _fund(wallet);
        Signed memory stolen = _sign(_swap(alice));
        Signed memory theft = _swap(wallet);
        theft.order.app = address(permit2);
        theft.order.data = abi.encodeCall(
            permit2.permitWitnessTransferFrom,
            (
                stolen.permit,
                IPermit2.SignatureTransferDetails(wallet, 100),
                alice,
                vm.eip712HashStruct(ORDER, abi.encode(_witness(stolen))),
                string.concat("Order witness)", ORDER, "TokenPermissions(address token,uint256 amount)"),
                stolen.signature
            )
        );
        _abortOnA(_execute(_sign(theft)), _check(0), abi.encodePacked(IPermit2.InvalidSigner.selector));
    }

    function test_anAppCannotCallBackIntoOrders() external {
        Signed memory it = _swap(alice);
        (it.order.app, it.order.data) = (address(orders), _check(0).data);
        bytes memory reason = abi.encodePacked(ReentrancyGuardTransient.ReentrancyGuardReentrantCall.selector);
        _abortOnA(_execute(_sign(it)), _check(0), reason);

        Signed memory inner = _swap(alice);
        inner.permit.nonce = 1;
        it.order.data = _execute(_sign(inner)).data;
        _abortOnA(_execute(_sign(it)), _check(1), reason);
    }

    /// @dev Otherwise one payment would meet the minimums of two orders.
    function test_noOrderRunsWhileTheReceivingRollupChecksAnother() external {
        Signed memory it = _swap(alice);
        (it.order.app, it.order.data) = (router.createProxy(CHAIN_B, address(orders)), _check(99999, 0).data);
        bytes memory reason = abi.encodePacked(ReentrancyGuardTransient.ReentrancyGuardReentrantCall.selector);
        _abortOnB(_execute(_sign(it)), _check(1), reason);
    }

    function test_aSmartContractWalletSigns() external {
        address wallet = address(new SmartWallet(alice));
        _fund(wallet);
        _commit(_execute(_sign(_swap(wallet))), _check(1));
        vm.assertEq(tokenOut.balanceOf(wallet), 160);
    }

    function test_aSmartContractWalletRefusesAnotherKey() external {
        address wallet = address(new SmartWallet(address(0xb0b)));
        _fund(wallet);
        bytes memory reason = abi.encodePacked(IPermit2.InvalidContractSignature.selector);
        _abortOnA(_execute(_sign(_swap(wallet))), _check(1), reason);
    }

    function test_anOrderDoesNotHoldForItsSignersSmartWallet() external {
        address wallet = address(new SmartWallet(alice));
        _fund(wallet);
        Signed memory it = _swap(alice);
        it.order.receiveAtLeast = 0;
        _commit(_execute(_sign(it)), _serve(CHAIN_A, 1));
        it.user = wallet;
        _abortOnA(_execute(it), _serve(CHAIN_A, 1), abi.encodePacked(IPermit2.InvalidContractSignature.selector));
    }

    function test_aTokenThatReturnsFalseIsRefused() external {
        tokenIn.refuse();
        bytes memory reason = abi.encodeWithSelector(IOrders.TokenRefused.selector, tokenIn);
        _abortOnA(_execute(_sign(_swap(alice))), _check(1), reason);
    }

    function test_theMinimumCountsWhatArrivesAfterATokensFee() external {
        tokenOut.behave(false, 1);
        bytes memory reason = abi.encodeWithSelector(IOrders.ReceivedTooLittle.selector, 159, 160);
        _abortOnB(_execute(_sign(_swap(alice))), _check(1), reason);
    }

    function test_aTokenMayReturnNoValueAndTakeAFee() external {
        tokenIn.behave(true, 1);
        _commit(_execute(_sign(_swap(alice))), _check(1));
        // The user pays the token's toll on the way out and on the way back.
        vm.assertEq(tokenIn.balanceOf(alice), FUNDS - 85 - 2);
        vm.assertEq(tokenIn.balanceOf(orders.executorOf(alice)), 0);
    }

    function test_theMinimumIsTheReceiversOnEitherRollup() external {
        for (uint256 calls = 0; calls < 2; calls++) {
            (OddToken paid, Leg memory far) = calls == 0 ? (tokenOut, _serve(CHAIN_A, 0)) : (tokenOutProxy, _check(1));
            Signed memory it = _swap(alice);
            (it.permit.nonce, it.order.receiveChainId) = (calls, calls == 0 ? CHAIN_A : CHAIN_B);
            it.order.data = abi.encodeCall(app.swap, (tokenIn, paid, 80, address(0xb0b)));
            (bool commits,,) = _xt(_execute(_sign(it)), far);
            vm.assertEq(commits, false);

            it.order.receiver = address(0xb0b);
            _abortOnA(_execute(it), far, abi.encodePacked(IPermit2.InvalidSigner.selector));
            _commit(_execute(_sign(it)), far);
        }
        vm.assertEq(tokenOut.balanceOf(address(0xb0b)), 320);
    }

    function test_theMinimumMayBeEtherThatTheBridgeBringsHome() external {
        Seller seller = new Seller{value: 70}();
        _commit(Leg(alice, address(seller), abi.encodeCall(seller.stock, (bridge))), _serve(CHAIN_A, 2));
        bytes memory sale = abi.encodeCall(seller.pay, (IERC20(bridge.wrapperOf(CHAIN_A, address(0)))));
        ITokenBridge.Call[] memory calls = oneCall(address(seller), address(0), sale);
        ITokenBridge.Request memory call =
            ITokenBridge.Request(CHAIN_B, address(tokenIn), 80, calls, CHAIN_A, address(0), 0, alice);
        Signed memory it = _swap(alice);
        (it.order.app, it.order.data) = (address(bridge), abi.encodeCall(bridge.sendAndCall, (call)));
        (it.order.receiveChainId, it.order.receiveToken, it.order.receiveAtLeast) = (CHAIN_A, address(0), 71);
        bytes memory reason = abi.encodeWithSelector(IOrders.ReceivedTooLittle.selector, 70, 71);
        _abortOnA(_execute(_sign(it)), _serve(CHAIN_A, 2), reason);

        it.order.receiveAtLeast = 70;
        _commit(_execute(_sign(it)), _serve(CHAIN_A, 2));
        vm.assertEq(alice.balance, 70);
    }

    function test_aKeyMaySignWithAVOfZeroOrOne() external {
        for (uint256 nonce = 0; nonce < 6; nonce++) {
            Signed memory it = _swap(alice);
            it.permit.nonce = nonce;
            (uint8 v, bytes32 r, bytes32 s) = ECDSA.parse(_sign(it).signature);
            it.signature = abi.encodePacked(r, s, v - 27);
            _commit(_execute(it), _check(1));
        }
    }

    function test_aSmartContractWalletGetsItsVUnchanged() external {
        Signed memory it = _swap(address(new ApprovedHashWallet()));
        _fund(it.user);
        it.signature = abi.encodePacked(new bytes(64), uint8(1));
        _commit(_execute(it), _check(1));
    }

    function test_aDeployedWalletMayWrapItsSignatureAndNoFactoryIsCalled() external {
        Signed memory it = _sign(_swap(address(new SmartWallet(alice))));
        _fund(it.user);
        it.signature = abi.encode(tokenOut, abi.encodeCall(tokenOut.mint, (RELAYER, 1)), it.signature);
        for (uint256 i = 0; i < 16; i++) it.signature = bytes.concat(it.signature, hex"6492");
        _commit(_execute(it), _check(1));
        vm.assertEq(tokenOut.balanceOf(RELAYER), 0);
    }

    function test_fourOrdersShareOnePermit() external {
        Signed memory it = _firstSwap(1e18);
        for (; it.permit.nonce < 4; it.permit.nonce++) _commit(_execute(_sign(it)), _check(1));
        vm.assertEq(tokenOut.balanceOf(alice), 4 * 160);
    }

    function test_aPermitThatIsNeededFailsWithTheTokensReason() external {
        bytes memory reason = abi.encodeWithSelector(ERC20Permit.ERC2612ExpiredSignature.selector, 0);
        _abortOnA(_execute(_sign(_firstSwap(0))), _check(1), reason);
    }

    function test_aRelayerCannotCommandTheExecutorThroughTheApproval() external {
        Signed memory it = _sign(_swap(alice));
        it.approval = abi.encodeCall(tokenIn.transferFrom, (alice, address(permit2), 1));
        _abortOnA(_execute(it), _check(1), abi.encodePacked(IOrders.NotAPermit.selector));
        it.approval = abi.encodeCall(tokenIn.permit, (orders.executorOf(alice), RELAYER, FUNDS, 1e18, 27, 0, 0));
        _abortOnA(_execute(it), _check(1), abi.encodePacked(IOrders.NotAPermit.selector));
    }

    function test_anOldAllowanceOfTheExecutorBlocksNoOrder() external {
        tokenIn.beStrict();
        vm.prank(orders.executorOf(alice));
        tokenIn.approve(address(app), 1);
        Signed memory it = _swap(alice);
        it.permit.permitted.amount = 85;
        _commit(_execute(_sign(it)), _check(1));
    }

    /// @dev Adds the payment after and before an order that falls short.
    function _meetsNoMinimum(Leg memory payment) private {
        Signed memory it = _swap(alice);
        it.order.receiveAtLeast = 161;
        Leg memory order = _execute(_sign(it));

        // Both legs succeed, but B has read the payment before the order's end.
        (bool commits, Run memory a, Run memory b) = _xt(_together(order, payment), _check(2));
        vm.assertEq(a.success && b.success, true);
        vm.assertEq(commits, false);

        (commits,,) = _xt(_together(payment, order), _check(2));
        vm.assertEq(commits, false);
    }

    function _together(Leg memory first, Leg memory second) private returns (Leg memory) {
        bytes memory data = abi.encodeCall(TwoCalls.run, (first.to, first.data, second.to, second.data));
        return Leg(RELAYER, address(new TwoCalls()), data);
    }

    /// @dev Takes Permit2's allowance away, and returns a swap with a permit that holds until the deadline.
    function _firstSwap(uint256 deadline) private returns (Signed memory it) {
        vm.prank(alice);
        tokenIn.approve(address(permit2), 0);
        bytes32 message = vm.eip712HashStruct(
            "Permit(address owner,address spender,uint256 value,uint256 nonce,uint256 deadline)",
            abi.encode(alice, permit2, FUNDS, 0, deadline)
        );
        (bytes32 r, bytes32 vs) =
            vm.signCompact(KEY, keccak256(abi.encodePacked("\x19\x01", tokenIn.DOMAIN_SEPARATOR(), message)));
        (uint8 v,, bytes32 s) = ECDSA.parse(abi.encodePacked(r, vs));
        it = _swap(alice);
        it.approval = abi.encodeCall(tokenIn.permit, (alice, address(permit2), FUNDS, deadline, v, r, s));
    }

    function _fund(address user) private {
        tokenIn.mint(user, FUNDS);
        vm.prank(user);
        tokenIn.approve(address(permit2), type(uint256).max);
    }

    /// @dev It permits 100, pays a fee of 5, swaps 80 and wants all 160.
    function _swap(address user) private view returns (Signed memory it) {
        it.user = user;
        it.permit = IPermit2.PermitTransferFrom(IPermit2.TokenPermissions(address(tokenIn), 100), 0, 1e18);
        bytes memory data = abi.encodeCall(app.swap, (tokenIn, tokenOutProxy, 80, user));
        it.order = IOrders.Order(address(app), data, user, CHAIN_B, address(tokenOut), 160, RELAYER, 5, false);
    }

    function _sign(Signed memory it) private view returns (Signed memory) {
        return _sign(it, KEY);
    }

    function _check(uint256 calls) private view returns (Leg memory) {
        return _check(CHAIN_A, calls);
    }
}
