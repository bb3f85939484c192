// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {ERC20, ERC4626} from "@openzeppelin/contracts/token/ERC20/extensions/ERC4626.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {ITokenBridge} from "../src/bridge/ITokenBridge.sol";
import {IPermit2} from "../src/orders/IPermit2.sol";
import {IOrders} from "../src/orders/IOrders.sol";
import {CHAIN_A, CHAIN_B, Coordinator, Mailbox} from "./Coordinator.sol";
import {OddToken} from "./Orders.t.sol";
import {oneCall, SignedOrders} from "./SignedOrders.sol";
import {vm} from "./Vm.sol";

contract Vault is ERC4626 {
    constructor(IERC20 asset) ERC20("Vault", "V") ERC4626(asset) {}
}

/// @notice Makes any call, and accepts any signature.
contract LaxContract {
    function run(address target, bytes calldata data) external {
        Address.functionCall(target, data);
    }

    function isValidSignature(bytes32, bytes calldata) external pure returns (bytes4) {
        return this.isValidSignature.selector;
    }
}

/// @notice Alice has deposited 100 gold from A into a vault on B. Only she may take it out, by her key or an order.
/// forge-config: default.isolate = true
contract OneAccountTest is SignedOrders {
    using Coordinator for Mailbox;

    uint256 private constant KEY = 0xa11ce;
    uint256 private constant THIEF = 0xbad;

    address private alice = vm.addr(KEY);
    OddToken private gold = new OddToken();
    LaxContract private lax = new LaxContract();
    Vault private vault;

    function setUp() external {
        _deployOrders();
        vault = new Vault(IERC20(bridge.wrapperOf(CHAIN_A, address(gold))));
        gold.mint(alice, 105);
        vm.prank(alice);
        gold.approve(address(permit2), type(uint256).max);
        Signed memory it = _order(alice, _deposit(alice));
        (it.permit.permitted.amount, it.permit.nonce, it.order.fee) = (105, 9, 5);
        _commit(_execute(_sign(it, KEY)), _serve(CHAIN_A, 2));
    }

    function test_AKeyWithdrawsWhatItsOrderHasDeposited() external {
        _commit(Leg(alice, address(bridge), _withdrawal(alice, alice)), _serve(CHAIN_A, 1));

        vm.assertEq(gold.balanceOf(alice), 100);
    }

    function test_AnOrderPaysItsFeeFromTheProceedsAndTheMinimumCountsAfterIt() external {
        address executor = orders.executorOf(alice);
        gold.mint(executor, 50);
        Signed memory it = _order(alice, _withdrawal(alice, executor));
        (it.order.feeFromProceeds, it.order.fee, it.order.receiveAtLeast) = (true, 101, 1);
        _refuses(_sign(it, KEY), abi.encodeWithSelector(IOrders.FeeAboveAmount.selector, 101, 100));
        (it.order.fee, it.order.receiveAtLeast) = (7, 94);
        _refuses(_sign(it, KEY), abi.encodeWithSelector(IOrders.ReceivedTooLittle.selector, 93, 94));
        it.order.receiveAtLeast = 93;
        _sign(it, KEY).order.feeFromProceeds = false;
        _refuses(it, abi.encodePacked(IPermit2.InvalidSigner.selector));

        it.order.feeFromProceeds = true;
        _commit(_execute(it), _serve(CHAIN_A, 1));

        vm.assertEq(gold.balanceOf(alice), 93 + 50);
        vm.assertEq(gold.balanceOf(RELAYER), 5 + 7);
    }

    function test_ARelayerThatIsPaidFromTheProceedsCannotAddToThem() external {
        gold.hook(RELAYER, address(gold), abi.encodeCall(gold.mint, (alice, 1000)));
        Signed memory it = _order(alice, _withdrawal(alice, orders.executorOf(alice)));
        (it.order.feeFromProceeds, it.order.fee, it.order.receiveAtLeast) = (true, 7, 94);

        _refuses(_sign(it, KEY), abi.encodeWithSelector(IOrders.ReceivedTooLittle.selector, 93, 94));
    }

    function test_ProceedsThatPayTheFeeAreNeitherSpentNorSentToTheBridge() external {
        Signed memory it = _order(alice, _withdrawal(alice, orders.executorOf(alice)));
        (it.order.feeFromProceeds, it.order.receiver) = (true, address(bridge));
        _refuses(_sign(it, KEY), abi.encodeWithSelector(ITokenBridge.ReceiverCannotSpend.selector, bridge));

        gold.mint(alice, 1);
        (it.order.receiver, it.permit.permitted.amount) = (alice, 1);
        _refuses(_sign(it, KEY), abi.encodePacked(IOrders.NoProceedsForFee.selector));
    }

    function test_AnAppThatAnOrderCallsHasAnAccountOfItsOwn() external {
        Signed memory it = _order(alice, abi.encodeCall(lax.run, (address(bridge), _withdrawal(alice, address(lax)))));
        it.order.app = address(lax);

        _abortOnB(_execute(_sign(it, KEY)), _serve(CHAIN_A, 1), _notTheOwner(CHAIN_A, address(lax)));
    }

    function test_TheSameAddressOnAHostileRollupHasAnotherAccount() external {
        bytes memory data = _redemption(alice);
        bytes memory calls = abi.encodePacked(vault, address(0), uint24(0), uint16(data.length), data);
        bytes memory head = abi.encodePacked(bridge.receiveCall.selector, uint64(99999), bytes21(0), uint256(0), alice);
        bytes memory post = abi.encodePacked(hex"02", bridge, bridge, head, bytes21(0), calls);
        vm.chainId(CHAIN_B);
        mailbox.open(Mailbox.Message(99999, address(router), address(router), 0, "", post));

        (, bytes memory reason) = address(router).call(_serve(99999, 1).data);

        vm.assertEq(reason, _notTheOwner(99999, alice));
    }

    function test_AContractsSignatureReachesItsAccountOnlyWithItsConsent() external {
        gold.mint(address(lax), 100);
        lax.run(address(gold), abi.encodeCall(gold.approve, (address(bridge), 100)));
        bytes memory deposit = abi.encodeCall(lax.run, (address(bridge), _deposit(address(lax))));
        _commit(Leg(alice, address(lax), deposit), _serve(CHAIN_A, 1));
        Signed memory theft = _sign(_order(address(lax), _withdrawal(address(lax), vm.addr(THIEF))), THIEF);
        _refuses(theft, abi.encodeWithSelector(IOrders.NoAccountAccess.selector, lax));

        lax.run(address(orders), abi.encodeCall(orders.setAccountAccess, (true)));
        _commit(_execute(theft), _serve(CHAIN_A, 1));
    }

    function test_ADelegatedAccountNeedsItsKeyHoweverLaxItsDelegateIs() external {
        vm.etch(alice, abi.encodePacked(hex"ef0100", lax));
        Signed memory it = _order(alice, _withdrawal(alice, alice));
        _refuses(_sign(it, THIEF), abi.encodeWithSelector(IOrders.NoAccountAccess.selector, alice));

        _commit(_execute(_sign(it, KEY)), _serve(CHAIN_A, 1));
    }

    function test_AnOffsetOutsideTheDataIsRefused() external {
        ITokenBridge.Call[] memory calls = oneCall(address(vault), address(0), new bytes(36));
        calls[0].amountAt = 5;
        bytes memory reason = abi.encodeWithSelector(ITokenBridge.AmountOutsideData.selector, 0);

        _abortOnA(Leg(alice, address(bridge), _request(0, calls, alice)), _serve(CHAIN_A, 1), reason);
    }

    function _deposit(address owner) private view returns (bytes memory) {
        bytes memory data = abi.encodeCall(vault.deposit, (0, bridge.accountOf(CHAIN_A, owner)));
        ITokenBridge.Call[] memory calls = oneCall(address(vault), vault.asset(), data);
        calls[0].amountAt = 4;
        return _request(100, calls, owner);
    }

    function _withdrawal(address owner, address receiver) private view returns (bytes memory) {
        return _request(0, oneCall(address(vault), address(0), _redemption(owner)), receiver);
    }

    function _redemption(address owner) private view returns (bytes memory) {
        address account = bridge.accountOf(CHAIN_A, owner);
        return abi.encodeCall(vault.redeem, (100, account, account));
    }

    function _request(uint256 amount, ITokenBridge.Call[] memory calls, address to)
        private
        view
        returns (bytes memory)
    {
        ITokenBridge.Request memory request =
            ITokenBridge.Request(CHAIN_B, address(gold), amount, calls, CHAIN_A, address(gold), 0, to);
        return abi.encodeCall(bridge.sendAndCall, (request));
    }

    /// @dev Returns an order that calls the bridge, and needs neither a balance nor an allowance.
    function _order(address user, bytes memory data) private view returns (Signed memory it) {
        it.user = user;
        it.permit = IPermit2.PermitTransferFrom(IPermit2.TokenPermissions(address(gold), 0), 0, 1e18);
        it.order = IOrders.Order(address(bridge), data, user, CHAIN_A, address(gold), 0, RELAYER, 0, false);
    }

    function _refuses(Signed memory it, bytes memory reason) private {
        _abortOnA(_execute(it), _serve(CHAIN_A, 1), reason);
    }

    function _notTheOwner(uint256 chainId, address caller) private view returns (bytes memory) {
        address account = bridge.accountOf(chainId, caller);
        return abi.encodeWithSignature("ERC20InsufficientAllowance(address,uint256,uint256)", account, 0, 100);
    }
}
