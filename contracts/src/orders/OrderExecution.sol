// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {Funds} from "../bridge/Funds.sol";
import {ITokenBridge} from "../bridge/ITokenBridge.sol";
import {ITokenBridgeV2} from "../bridge/ITokenBridgeV2.sol";
import {TokenProbes} from "../bridge/TokenProbes.sol";
import {CallRouter} from "../calls/CallRouter.sol";
import {IMailbox} from "../mailbox/IMailbox.sol";
import {IOrders} from "./IOrders.sol";
import {ITaxListener} from "./ITaxListener.sol";
import {OrderExecutor} from "./OrderExecutor.sol";
import {ReceiverRule} from "./ReceiverRule.sol";

/// @title Executes an order that is authorized, whether by a signature or by a transaction.
abstract contract OrderExecution is IOrders, ReceiverRule, ReentrancyGuardTransient {
    /// @dev An authorized order's user and input. The input is with the executor.
    /// @param older the executor's balance of `token` before it got the input
    /// @param olderEther its ether at that time
    struct Funded {
        address user;
        bool mayUseAccounts;
        uint256 nonce;
        OrderExecutor executor;
        address token;
        uint256 amount;
        uint256 older;
        uint256 olderEther;
    }

    /// @dev The session ids of the two mailbox messages that an order sends to the rollup where its receiver is paid.
    /// `MINIMUM` precedes the app's call and carries the user's minimum output. `END` follows the call and is empty.
    uint256 private constant MINIMUM = 0;
    uint256 private constant END = 1;

    CallRouter public immutable router;
    IMailbox private immutable _mailbox;
    address private immutable _executorCode = address(new OrderExecutor());

    /// @dev The user and the executor of the running order, and whether that order may use the user's accounts.
    address private transient _user;
    bool private transient _mayUseAccounts;
    address private transient _executor;

    constructor(CallRouter router_) {
        router = router_;
        _mailbox = router_.mailbox();
    }

    /// @notice Tells the token bridge for whom a caller acts: for the user if it is the executor of the running order,
    /// and otherwise for itself.
    function ownerOf(address caller) external view returns (address) {
        if (caller != _executor) return caller;
        require(_mayUseAccounts, NoAccountAccess(_user));
        return _user;
    }

    /// @notice Completes an order on the rollup where its receiver is paid: executes the incoming cross-rollup calls,
    /// and checks that the receiver got the user's minimum output.
    /// @param origin the rollup that executes the order
    /// @param callers the origin's chain id, repeated once for each of its calls
    function serve(uint256 origin, uint256[] calldata callers) external nonReentrant {
        for (uint256 i = 0; i < callers.length; i++) require(callers[i] == origin, NotTheOrigin(origin, callers[i]));
        (address receiver, address token, uint256 atLeast) =
            abi.decode(_mailbox.read(origin, address(this), MINIMUM, ""), (address, address, uint256));
        uint256 before = _balance(token, receiver);
        router.serve(callers);
        _requireGain(token, receiver, before, atLeast);
        // slither-disable-next-line unused-return: this mailbox message is an empty end marker that only has to exist.
        _mailbox.read(origin, address(this), END, "");
    }

    /// @inheritdoc IOrders
    function executorOf(address user) external returns (address) {
        return address(_executorOf(user));
    }

    /// @inheritdoc IOrders
    function withdraw(address token, address to) external nonReentrant {
        requireReceiver(to, token, token);
        OrderExecutor executor = _executorOf(msg.sender);
        _pay(executor, token, to, _balance(token, address(executor)));
    }

    /// @dev Pays the relayer's fee, calls the order's app, and returns the rest of the input to the user.
    // slither-disable-next-line reentrancy-benign: all callers are nonReentrant.
    function _run(Funded memory it, Order calldata order) internal returns (bytes memory result) {
        (_user, _mayUseAccounts, _executor) = (it.user, it.mayUseAccounts, address(it.executor));

        uint256 forApp = _forApp(it.token, it.amount, order);
        // Measure a token's tax on the way here, so that the bridge can move what has arrived.
        uint256 tax = order.app == bridge
            ? Math.saturatingSub(it.older + it.amount, _balance(it.token, address(it.executor)))
            : 0;
        if (tax > 0) ITaxListener(bridge).noteTax(it.token, forApp, tax);

        // A token may call the relayer when it is paid. So the fee is never paid while the minimum is being measured.
        if (!order.feeFromProceeds) _pay(it.executor, it.token, order.relayer, order.fee);
        result = _callForMinimum(it, forApp, order);
        if (order.feeFromProceeds) _pay(it.executor, order.receiveToken, order.relayer, order.fee);

        if (it.token != Funds.ETHER) _pay(it.executor, it.token, it.user, _balance(it.token, address(it.executor)));
        // Only this order's ether is returned. Otherwise a donation could block a user that does not accept ether.
        _pay(it.executor, Funds.ETHER, it.user, Math.saturatingSub(address(it.executor).balance, it.olderEther));
        _executor = address(0);
        if (tax > 0) ITaxListener(bridge).noteTax(Funds.ETHER, 0, 0);
        emit OrderExecuted(it.user, it.nonce, order.app, result);
    }

    /// @dev Notes the executor's balances, before it gets an order's input.
    function _prepare(Funded memory it, address user, address token, uint256 amount) internal {
        (it.user, it.executor, it.token, it.amount) = (user, _executorOf(user), token, amount);
        (it.older, it.olderEther) = (_balance(token, address(it.executor)), address(it.executor).balance);
    }

    /// @dev Checks an order's app and fee, and returns how much of its input the app may spend. If the proceeds pay the
    /// fee, they must differ from the input, and the receiver must be able to use the rest of them.
    function _forApp(address token, uint256 amount, Order calldata order) internal view returns (uint256) {
        if (order.app == olderBridge && bytes4(order.data) == ITokenBridge.sendAndCall.selector) {
            revert ITokenBridgeV2.BridgeOfAnotherVersion(olderBridge);
        }
        // Unlike a token, ether would not refuse the zero address.
        address feeToken = order.feeFromProceeds ? order.receiveToken : token;
        if (feeToken == Funds.ETHER && order.fee > 0) requireReceiver(order.relayer, feeToken, feeToken);
        if (!order.feeFromProceeds) return _lessFee(amount, order.fee);
        bool isSpent = order.receiveToken == token && amount > 0;
        require(order.receiveChainId == block.chainid && !isSpent, NoProceedsForFee());
        requireReceiver(order.receiver, order.receiveToken, order.app);
        return amount;
    }

    function _executorOf(address user) internal returns (OrderExecutor) {
        return _clone(bytes32(uint256(uint160(user))));
    }

    /// @dev Returns the clone of `OrderExecutor` with this salt, and deploys it if needed.
    function _clone(bytes32 salt) internal returns (OrderExecutor) {
        address clone = _cloneAddress(salt);
        // slither-disable-next-line unused-return: the clone's address was already computed above.
        if (clone.code.length == 0) Clones.cloneDeterministic(_executorCode, salt);
        return OrderExecutor(payable(clone));
    }

    function _cloneAddress(bytes32 salt) internal view returns (address) {
        return Clones.predictDeterministicAddress(_executorCode, salt);
    }

    function _lessFee(uint256 amount, uint256 fee) internal pure returns (uint256) {
        require(fee <= amount, FeeAboveAmount(fee, amount));
        return amount - fee;
    }

    function _pay(OrderExecutor holder, address token, address to, uint256 amount) internal {
        if (amount > 0) holder.pay(token, to, amount);
    }

    /// @dev Returns a balance, or zero if the token has no code yet: the order may itself deploy a wrapped token.
    function _balance(address token, address account) internal view returns (uint256) {
        if (token == Funds.ETHER) return account.balance;
        return token.code.length == 0 ? 0 : TokenProbes.balanceOf(token, account);
    }

    /// @dev Calls an order's app, and has the receiver's rollup check the minimum.
    function _callForMinimum(Funded memory it, uint256 amount, Order calldata order)
        private
        returns (bytes memory result)
    {
        if (order.receiveAtLeast == 0) {
            result = _callApp(it, amount, order);
        } else if (order.receiveChainId == block.chainid) {
            uint256 before = _balance(order.receiveToken, order.receiver);
            result = _callApp(it, amount, order);
            _requireGain(order.receiveToken, order.receiver, before, order.receiveAtLeast);
        } else {
            // Send the receiver's rollup one message before and one after the app's call. That rollup checks that the
            // receiver's balance grows by the user's minimum between the two. An xT commits only if all its messages
            // are read in order, so a relayer can neither skip this check nor insert an unrelated payment.
            bytes memory minimum = abi.encode(order.receiver, order.receiveToken, order.receiveAtLeast);
            _mailbox.write(order.receiveChainId, address(this), MINIMUM, "", minimum);
            result = _callApp(it, amount, order);
            _mailbox.write(order.receiveChainId, address(this), END, "", "");
        }
    }

    /// @dev Calls an order's app from the user's executor. If the proceeds pay the fee, forwards the rest of them. Only
    /// this order's proceeds count, because the executor may hold tokens from earlier orders.
    function _callApp(Funded memory it, uint256 amount, Order calldata order) private returns (bytes memory result) {
        uint256 before = order.feeFromProceeds ? _balance(order.receiveToken, address(it.executor)) : 0;
        result = it.executor.run(it.token, amount, order.app, order.data);
        if (!order.feeFromProceeds) return result;
        uint256 proceeds = Math.saturatingSub(_balance(order.receiveToken, address(it.executor)), before);
        _pay(it.executor, order.receiveToken, order.receiver, _lessFee(proceeds, order.fee));
    }

    function _requireGain(address token, address receiver, uint256 before, uint256 atLeast) private view {
        uint256 received = Math.saturatingSub(_balance(token, receiver), before);
        require(received >= atLeast, ReceivedTooLittle(received, atLeast));
    }
}
