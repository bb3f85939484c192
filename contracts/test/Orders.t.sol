// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {IERC20, SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {IPermit2} from "../src/IPermit2.sol";
import {Orders} from "../src/Orders.sol";
import {CHAIN_A, CHAIN_B} from "./Coordinator.sol";
import {TwoRollups} from "./TwoRollups.sol";
import {vm} from "./Vm.sol";

contract OddToken is ERC20("Token", "T") {
    bool private _silent;
    uint256 private _toll;

    function mint(address to, uint256 amount) external {
        _mint(to, amount);
    }

    /// @param silent transfers and approvals return no value
    /// @param toll each transfer burns this much of what arrives
    function behave(bool silent, uint256 toll) external {
        (_silent, _toll) = (silent, toll);
    }

    function transfer(address to, uint256 amount) public override returns (bool) {
        return _answer(super.transfer(to, amount));
    }

    function approve(address spender, uint256 amount) public override returns (bool) {
        return _answer(super.approve(spender, amount));
    }

    function _update(address from, address to, uint256 amount) internal override {
        super._update(from, to, amount);
        if (_toll > 0) super._update(to, address(0), _toll);
    }

    function _answer(bool answer) private view returns (bool) {
        if (!_silent) return answer;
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

/// forge-config: default.isolate = true
contract OrdersTest is TwoRollups {
    struct Signed {
        address user;
        IPermit2.PermitTransferFrom permit;
        Orders.Order order;
        bytes signature;
    }

    /// @dev The wallet signs this.
    struct Typed {
        IPermit2.TokenPermissions permitted;
        address spender;
        uint256 nonce;
        uint256 deadline;
        Orders.Order witness;
    }

    uint256 private constant KEY = 0xa11ce;
    uint256 private constant FUNDS = 1_000;
    address private constant RELAYER = address(0x7e);
    string private constant ORDER = "Order(address app,bytes data,uint256 receiveChainId,address receiveToken,"
        "uint256 receiveAtLeast,address relayer,uint256 fee)";

    Orders private orders;
    IPermit2 private permit2;
    OddToken private tokenIn;
    OddToken private tokenOut;
    OddToken private tokenOutProxy;
    Doubler private app;
    address private alice = vm.addr(KEY);

    function setUp() external {
        _deployRouter();
        orders = new Orders(router);
        permit2 = orders.PERMIT2();
        string memory code = vm.readFile("../libs/contract-bindings/src/main/resources/external/Permit2.hex");
        vm.etch(address(permit2), vm.parseBytes(code));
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
        bytes memory reason = abi.encodeWithSelector(Orders.ReceivedTooLittle.selector, 160, 161);
        Signed memory it = _swap(alice);
        it.order.receiveAtLeast = 161;
        _abortOnB(_execute(_sign(it)), _check(1), reason);

        it.order.receiveChainId = CHAIN_A;
        it.order.data = abi.encodeCall(app.swap, (tokenIn, tokenOut, 80, alice));
        _abortOnA(_execute(_sign(it)), _serve(CHAIN_A, 0), reason);
    }

    function test_aRelayerCannotSkipTheCheck() external {
        Signed memory it = _swap(alice);
        it.order.receiveAtLeast = 161;
        (bool commits, Run memory a, Run memory b) = _xt(_execute(_sign(it)), _serve(CHAIN_A, 1));
        vm.assertEq(a.success && b.success, true);
        vm.assertEq(commits, false);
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
                _witness(stolen.order),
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
    }

    function test_aSmartContractWalletSigns() external {
        address wallet = address(new SmartWallet(alice));
        _fund(wallet);
        _commit(_execute(_sign(_swap(wallet))), _check(1));
        vm.assertEq(tokenOut.balanceOf(wallet), 160);
    }

    function test_aTokenMayReturnNoValueAndTakeAFee() external {
        tokenIn.behave(true, 1);
        _commit(_execute(_sign(_swap(alice))), _check(1));
        // The user pays the token's toll on the way out and on the way back.
        vm.assertEq(tokenIn.balanceOf(alice), FUNDS - 85 - 2);
        vm.assertEq(tokenIn.balanceOf(orders.executorOf(alice)), 0);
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
        it.order = Orders.Order(address(app), data, CHAIN_B, address(tokenOut), 160, RELAYER, 5);
    }

    /// @dev Forge's own EIP-712 encoder hashes the order, so a mistake in the contract's hash shows.
    function _witness(Orders.Order memory order) private pure returns (bytes32) {
        return vm.eip712HashStruct(ORDER, abi.encode(order));
    }

    function _sign(Signed memory it) private view returns (Signed memory) {
        string memory permitType = string.concat(
            "PermitWitnessTransferFrom(TokenPermissions permitted,address spender,uint256 nonce,uint256 deadline,"
            "Order witness)",
            ORDER,
            "TokenPermissions(address token,uint256 amount)"
        );
        Typed memory typed = Typed(it.permit.permitted, address(orders), it.permit.nonce, it.permit.deadline, it.order);
        bytes32 message = vm.eip712HashStruct(permitType, abi.encode(typed));
        (, bytes memory domain) = address(permit2).staticcall(abi.encodeWithSignature("DOMAIN_SEPARATOR()"));
        (bytes32 r, bytes32 vs) = vm.signCompact(KEY, keccak256(abi.encodePacked("\x19\x01", domain, message)));
        it.signature = abi.encodePacked(r, vs);
        return it;
    }

    function _execute(Signed memory it) private view returns (Leg memory) {
        bytes memory data = abi.encodeCall(orders.execute, (it.user, it.permit, it.order, it.signature));
        return Leg(RELAYER, address(orders), data);
    }

    function _check(uint256 calls) private view returns (Leg memory) {
        return Leg(RELAYER, address(orders), abi.encodeCall(orders.serve, (CHAIN_A, _times(CHAIN_A, calls))));
    }
}
