// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {RelayedCall} from "@openzeppelin/contracts/utils/RelayedCall.sol";
import {CallRouter} from "./CallRouter.sol";
import {IMailbox} from "./IMailbox.sol";
import {IPermit2} from "./IPermit2.sol";

/// @title Runs an app for a user who has signed one Permit2 message and needs no ether.
/// @notice The user signs: take at most this amount here, call this app, and I must get at least that amount there.
/// The contract has the same address on every rollup, has no owner and never holds tokens. See docs/apps/orders.md.
contract Orders is ReentrancyGuardTransient {
    /// @notice The witness of Permit2's `PermitWitnessTransferFrom` is the user's address, followed by these fields.
    /// @param app gets an allowance for the permitted amount less the fee, and is called with `data`
    /// @param receiveChainId the rollup on which the user's balance must grow; it may be this one
    /// @param receiveToken the zero address stands for ether
    /// @param receiveAtLeast zero turns the check off
    /// @param relayer gets the fee, whoever sends the order
    /// @param fee in the permitted token, and a part of the permitted amount
    struct Order {
        address app;
        bytes data;
        uint256 receiveChainId;
        address receiveToken;
        uint256 receiveAtLeast;
        address relayer;
        uint256 fee;
    }

    /// @notice The user's balance grew by less than the order's minimum.
    error ReceivedTooLittle(uint256 received, uint256 atLeast);

    /// @notice The fee is a part of the permitted amount, so it cannot be more.
    error FeeAboveAmount(uint256 fee, uint256 amount);

    /// @notice The token answered a transfer or an approval with false.
    error TokenRefused(address token);

    /// @param nonce the permit's
    /// @param result the app's return data
    event OrderExecuted(address indexed user, uint256 indexed nonce, address indexed app, bytes result);

    IPermit2 public constant PERMIT2 = IPermit2(0x000000000022D473030F116dDEE9F6B43aC78BA3);

    string private constant ORDER_TYPE = "Order(address user,address app,bytes data,uint256 receiveChainId,"
        "address receiveToken,uint256 receiveAtLeast,address relayer,uint256 fee)";

    CallRouter public immutable router;
    IMailbox private immutable _mailbox;

    constructor(CallRouter router_) {
        router = router_;
        _mailbox = router_.mailbox();
    }

    /// @notice Takes the permitted amount, pays the fee, calls the app and gives the rest back. Anybody may send it.
    /// @param signature the user's, by ECDSA or ERC-1271. Permit2 checks it, with the nonce and the deadline.
    function execute(
        address user,
        IPermit2.PermitTransferFrom calldata permit,
        Order calldata order,
        bytes calldata signature
    ) external nonReentrant returns (bytes memory result) {
        address token = permit.permitted.token;
        require(order.fee <= permit.permitted.amount, FeeAboveAmount(order.fee, permit.permitted.amount));
        _take(user, permit, order, signature);
        if (order.fee > 0) _callToken(user, token, abi.encodeCall(IERC20.transfer, (order.relayer, order.fee)));

        if (order.receiveAtLeast == 0) {
            result = _callApp(user, permit.permitted, order);
        } else if (order.receiveChainId == block.chainid) {
            uint256 before = _balance(order.receiveToken, user);
            result = _callApp(user, permit.permitted, order);
            _requireGain(order.receiveToken, user, before, order.receiveAtLeast);
        } else {
            // An unread message aborts the xT, so whoever builds it cannot leave the check out.
            bytes memory minimum = abi.encode(user, order.receiveToken, order.receiveAtLeast);
            _mailbox.write(order.receiveChainId, address(this), 0, "", minimum);
            result = _callApp(user, permit.permitted, order);
        }

        uint256 rest = _balance(token, executorOf(user));
        if (rest > 0) _callToken(user, token, abi.encodeCall(IERC20.transfer, (user, rest)));
        emit OrderExecuted(user, permit.nonce, order.app, result);
    }

    /// @notice Runs the router's `serve` and checks the user's minimum. This is the receiving rollup's whole leg.
    /// @param origin the rollup that executes the order
    function serve(uint256 origin, uint256[] calldata callers) external nonReentrant {
        (address user, address token, uint256 atLeast) =
            abi.decode(_mailbox.read(origin, address(this), 0, ""), (address, address, uint256));
        uint256 before = _balance(token, user);
        router.serve(callers);
        _requireGain(token, user, before, atLeast);
    }

    /// @notice Returns the address that apps see as `msg.sender`. Only this user's orders control it.
    /// The first call creates it, so read it with `eth_call`.
    /// @dev This contract is Permit2's spender. If it called apps itself, an order could spend other users' permits.
    function executorOf(address user) public returns (address) {
        return RelayedCall.getRelayer(_salt(user));
    }

    function _take(
        address user,
        IPermit2.PermitTransferFrom calldata permit,
        Order calldata order,
        bytes calldata signature
    ) private {
        PERMIT2.permitWitnessTransferFrom(
            permit,
            IPermit2.SignatureTransferDetails(executorOf(user), permit.permitted.amount),
            user,
            _hash(user, order),
            string.concat("Order witness)", ORDER_TYPE, "TokenPermissions(address token,uint256 amount)"),
            signature
        );
    }

    /// @dev The allowance must not follow the executor's balance, which includes what earlier apps have paid to it.
    function _callApp(address user, IPermit2.TokenPermissions calldata permitted, Order calldata order)
        private
        returns (bytes memory result)
    {
        _callToken(user, permitted.token, abi.encodeCall(IERC20.approve, (order.app, permitted.amount - order.fee)));
        result = _callAs(user, order.app, order.data);
        _callToken(user, permitted.token, abi.encodeCall(IERC20.approve, (order.app, 0)));
    }

    /// @dev Some tokens, such as USDT, return nothing.
    function _callToken(address user, address token, bytes memory data) private {
        bytes memory answer = _callAs(user, token, data);
        require(answer.length == 0 || bytes32(answer) == bytes32(uint256(1)), TokenRefused(token));
    }

    function _callAs(address user, address target, bytes memory data) private returns (bytes memory) {
        (bool success, bytes memory answer) = RelayedCall.relayCall(target, data, _salt(user));
        return Address.verifyCallResultFromTarget(target, success, answer);
    }

    function _requireGain(address token, address user, uint256 before, uint256 atLeast) private view {
        uint256 received = Math.saturatingSub(_balance(token, user), before);
        require(received >= atLeast, ReceivedTooLittle(received, atLeast));
    }

    /// @dev The token to receive may be a wrapper that this very order creates.
    function _balance(address token, address account) private view returns (uint256) {
        if (token == address(0)) return account.balance;
        return token.code.length == 0 ? 0 : IERC20(token).balanceOf(account);
    }

    /// @dev Permit2's message does not name the user, so it alone would also hold for the signer's smart wallets.
    function _hash(address user, Order calldata order) private pure returns (bytes32) {
        return keccak256(
            abi.encode(
                keccak256(bytes(ORDER_TYPE)),
                user,
                order.app,
                keccak256(order.data),
                order.receiveChainId,
                order.receiveToken,
                order.receiveAtLeast,
                order.relayer,
                order.fee
            )
        );
    }

    function _salt(address user) private pure returns (bytes32) {
        return bytes32(uint256(uint160(user)));
    }
}
