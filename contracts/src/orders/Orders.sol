// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {EIP7702Utils} from "@openzeppelin/contracts/account/utils/EIP7702Utils.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Permit.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Bytes} from "@openzeppelin/contracts/utils/Bytes.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {RelayedCall} from "@openzeppelin/contracts/utils/RelayedCall.sol";
import {CallRouter} from "../calls/CallRouter.sol";
import {IMailbox} from "../mailbox/IMailbox.sol";
import {IPermit2, PERMIT2_ADDRESS} from "./IPermit2.sol";

/// @title Calls an app contract for a user who has signed one Permit2 message and needs no ether.
/// @notice The user signs a maximum to spend on this rollup, the call, and a minimum to receive on any rollup. The
/// contract has the same address on every rollup, has no owner and never holds tokens. See docs/apps/orders.md.
contract Orders is ReentrancyGuardTransient {
    /// @notice An order. The user signs their address and these fields as the witness of a Permit2 permit.
    /// @param app the contract to call with `data`; it may spend the permitted amount, less a fee that is part of it
    /// @param receiver the account whose balance must grow. `data` must tell the app to pay it
    /// @param receiveChainId the rollup on which that balance must grow; it may be this one
    /// @param receiveToken the token that the receiver must get; the zero address stands for ether
    /// @param receiveAtLeast by how much the balance must grow; zero turns the check off
    /// @param relayer gets the fee, regardless of who submits the order
    /// @param fee the relayer's part of the permitted amount, or of the proceeds
    /// @param feeFromProceeds whether the fee is in `receiveToken`. `data` must then tell the app to pay the user's
    /// executor on this rollup, which pays the fee and forwards the rest to `receiver`
    struct Order {
        address app;
        bytes data;
        address receiver;
        uint256 receiveChainId;
        address receiveToken;
        uint256 receiveAtLeast;
        address relayer;
        uint256 fee;
        bool feeFromProceeds;
    }

    /// @notice The receiver's balance grew by less than the order's minimum.
    error ReceivedTooLittle(uint256 received, uint256 atLeast);

    /// @notice The rollup that checks an order's minimum serves only calls from the order's own rollup. Otherwise a
    /// relayer could add an unrelated payment from another rollup, and have it count toward the minimum.
    error NotTheOrigin(uint256 origin, uint256 caller);

    /// @notice The relayer's fee exceeds the amount from which it is paid: the permitted amount, or the proceeds.
    error FeeAboveAmount(uint256 fee, uint256 amount);

    /// @notice A fee can come only from proceeds in an ERC-20 token of the order's own rollup, which it does not spend.
    error NoProceedsForFee();

    /// @notice The receiver is an address that can never spend tokens, so the payment would lose them.
    error ReceiverCannotSpend(address receiver);

    /// @notice A contract's orders reach its accounts on other rollups only after it has called `setAccountAccess`.
    error NoAccountAccess(address user);

    /// @notice The token returned false from `transfer` or `approve`.
    error TokenRefused(address token);

    /// @notice The `approval` calldata sent with an order must be a token `permit` from its user to Permit2.
    error NotAPermit();

    /// @notice A user's signed order was executed.
    /// @param nonce the Permit2 nonce of the order
    /// @param result the return data of the contract that the order called
    event OrderExecuted(address indexed user, uint256 indexed nonce, address indexed app, bytes result);

    /// @notice A contract has allowed or forbidden its orders to use its accounts on other rollups.
    event AccountAccessSet(address indexed user, bool allowed);

    IPermit2 public constant PERMIT2 = IPermit2(PERMIT2_ADDRESS);

    string private constant ORDER_TYPE = "Order(address user,address app,bytes data,address receiver,"
        "uint256 receiveChainId,address receiveToken,uint256 receiveAtLeast,address relayer,uint256 fee,"
        "bool feeFromProceeds)";

    string private constant PERMIT_TYPE_START =
        "PermitWitnessTransferFrom(TokenPermissions permitted,address spender,uint256 nonce,uint256 deadline,";
    string private constant PERMISSIONS_TYPE = "TokenPermissions(address token,uint256 amount)";

    bytes4 private constant DAI_PERMIT =
        bytes4(keccak256("permit(address,address,uint256,uint256,bool,uint8,bytes32,bytes32)"));
    bytes32 private constant ERC6492_SUFFIX = 0x6492649264926492649264926492649264926492649264926492649264926492;

    /// @dev The session ids of the two mailbox messages that an order sends to the rollup where its receiver is paid.
    /// `MINIMUM` precedes the app's call and carries the user's minimum output. `END` follows the call and is empty.
    uint256 private constant MINIMUM = 0;
    uint256 private constant END = 1;

    CallRouter public immutable router;
    IMailbox private immutable _mailbox;

    /// @notice Whether a contract lets orders with its ERC-1271 signature use its accounts on other rollups.
    mapping(address user => bool) public hasAccountAccess;

    /// @dev The user and the executor of the running order, and whether that order may use the user's accounts.
    address private transient _user;
    bool private transient _mayUseAccounts;
    address private transient _executor;

    constructor(CallRouter router_) {
        router = router_;
        _mailbox = router_.mailbox();
    }

    /// @notice Executes a signed order: pulls the user's tokens, pays the relayer's fee, calls the order's target
    /// contract and refunds the remainder. Anybody may call this.
    /// @param signature the user's, by ECDSA or ERC-1271. Permit2 checks it, with the nonce and the deadline.
    /// @param approval empty, or a call of the token's `permit` for Permit2, as in ERC-2612 or as DAI has it
    function execute(
        address user,
        IPermit2.PermitTransferFrom calldata permit,
        Order calldata order,
        bytes calldata signature,
        bytes memory approval
    ) external nonReentrant returns (bytes memory result) {
        if (approval.length > 0) _allowPermit2(user, permit.permitted, approval);
        _take(user, permit, order, _forPermit2(user, signature));

        // A token may call the relayer when it is paid. So the fee is never paid while the minimum is being measured.
        uint256 forApp = permit.permitted.amount;
        if (order.feeFromProceeds) {
            _requireProceeds(permit.permitted, order);
        } else {
            forApp = _lessFee(forApp, order);
            _pay(user, permit.permitted.token, order.relayer, order.fee);
        }
        result = _callForMinimum(user, permit.permitted.token, forApp, order);
        if (order.feeFromProceeds) _pay(user, order.receiveToken, order.relayer, order.fee);

        _pay(user, permit.permitted.token, user, _balance(permit.permitted.token, _executor));
        _executor = address(0);
        emit OrderExecuted(user, permit.nonce, order.app, result);
    }

    /// @notice Allows or forbids orders with the caller's ERC-1271 signature to use the caller's accounts on other
    /// rollups. A key needs no such permission. A contract does, because many accept signatures that were never meant
    /// to control all they own: an order of amount zero needs no allowance.
    function setAccountAccess(bool allowed) external {
        hasAccountAccess[msg.sender] = allowed;
        emit AccountAccessSet(msg.sender, allowed);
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

    /// @notice Returns the per-user contract that calls apps for this user's orders, and that only they control. This
    /// function deploys the contract if needed and so is not `view`; read it with `eth_call`.
    /// @dev All users' permits name `Orders` as the spender. If it called apps itself, an order could spend any of
    /// them.
    function executorOf(address user) public returns (address) {
        return RelayedCall.getRelayer(_salt(user));
    }

    /// @dev Submits the user's token `permit` that approves Permit2. Somebody may have submitted it already, so a
    /// failure matters only if the allowance is missing. The order's signature does not cover this calldata, so any
    /// other call is rejected.
    function _allowPermit2(address user, IPermit2.TokenPermissions calldata permitted, bytes memory approval) private {
        bytes4 selector = bytes4(approval);
        require(selector == IERC20Permit.permit.selector || selector == DAI_PERMIT, NotAPermit());
        require(Bytes.equal(Bytes.slice(approval, 4, 68), abi.encode(user, PERMIT2)), NotAPermit());
        (bool success, bytes memory response) = RelayedCall.relayCall(permitted.token, approval, _salt(user));
        if (!success && IERC20(permitted.token).allowance(user, address(PERMIT2)) < permitted.amount) {
            LowLevelCall.bubbleRevert(response);
        }
    }

    /// @dev Converts a wallet's signature to a form that Permit2 accepts. Strips an ERC-6492 wrapper, which only an
    /// undeployed wallet needs. Changes an EOA's v from 0 or 1 to 27 or 28, but leaves a contract wallet's v unchanged.
    function _forPermit2(address user, bytes calldata given) private view returns (bytes memory signature) {
        signature = given;
        if (given.length > 65 && bytes32(given[given.length - 32:]) == ERC6492_SUFFIX) {
            (,, signature) = abi.decode(given, (address, bytes, bytes));
        }
        if (signature.length == 65 && uint8(signature[64]) < 2) {
            bool hasKey = user.code.length == 0 || EIP7702Utils.fetchDelegate(user) != address(0);
            if (hasKey) signature[64] = bytes1(uint8(signature[64]) + 27);
        }
    }

    function _take(
        address user,
        IPermit2.PermitTransferFrom calldata permit,
        Order calldata order,
        bytes memory signature
    ) private {
        (address executor, bytes32 witness) = (executorOf(user), _hash(user, order));
        string memory witnessType = string.concat("Order witness)", ORDER_TYPE, PERMISSIONS_TYPE);
        IPermit2.SignatureTransferDetails memory details =
            IPermit2.SignatureTransferDetails(executor, permit.permitted.amount);
        // slither-disable-next-line reentrancy-benign: `execute` is nonReentrant.
        PERMIT2.permitWitnessTransferFrom(permit, details, user, witness, witnessType, signature);
        (_user, _executor) = (user, executor);
        _mayUseAccounts = user.code.length == 0 || hasAccountAccess[user]
            || _signerOf(permit, witness, witnessType, signature) == user;
    }

    /// @dev Returns the key that has signed a permit, if any. An EIP-7702 account has both a key and code.
    function _signerOf(
        IPermit2.PermitTransferFrom calldata permit,
        bytes32 witness,
        string memory witnessType,
        bytes memory signature
    ) private view returns (address signer) {
        bytes32 typeHash = keccak256(bytes(string.concat(PERMIT_TYPE_START, witnessType)));
        bytes32 permitted = keccak256(abi.encode(keccak256(bytes(PERMISSIONS_TYPE)), permit.permitted));
        bytes32 message = keccak256(abi.encode(typeHash, permitted, this, permit.nonce, permit.deadline, witness));
        (uint8 v, bytes32 r, bytes32 s) = ECDSA.parse(signature);
        // slither-disable-next-line unused-return: an invalid signature yields the zero address.
        (signer,,) = ECDSA.tryRecover(keccak256(bytes.concat(hex"1901", PERMIT2.DOMAIN_SEPARATOR(), message)), v, r, s);
    }

    /// @dev Checks that an order's proceeds can be told from what it spends, and that its receiver could use them.
    function _requireProceeds(IPermit2.TokenPermissions calldata permitted, Order calldata order) private view {
        (address token, address to) = (order.receiveToken, order.receiver);
        bool isSpent = token == permitted.token && permitted.amount > 0;
        require(order.receiveChainId == block.chainid && token != address(0) && !isSpent, NoProceedsForFee());
        bool isOurs = to == address(this) || to == address(router) || to == address(_mailbox) || to == PERMIT2_ADDRESS;
        require(uint160(to) > 0x100 && to != token && to != order.app && !isOurs, ReceiverCannotSpend(to));
    }

    /// @dev Calls an order's app, and has the receiver's rollup check the minimum.
    function _callForMinimum(address user, address token, uint256 amount, Order calldata order)
        private
        returns (bytes memory result)
    {
        if (order.receiveAtLeast == 0) {
            result = _callApp(user, token, amount, order);
        } else if (order.receiveChainId == block.chainid) {
            uint256 before = _balance(order.receiveToken, order.receiver);
            result = _callApp(user, token, amount, order);
            _requireGain(order.receiveToken, order.receiver, before, order.receiveAtLeast);
        } else {
            // Send the receiver's rollup one message before and one after the app's call. That rollup checks that the
            // receiver's balance grows by the user's minimum between the two. An xT commits only if all its messages
            // are read in order, so a relayer can neither skip this check nor insert an unrelated payment.
            bytes memory minimum = abi.encode(order.receiver, order.receiveToken, order.receiveAtLeast);
            _mailbox.write(order.receiveChainId, address(this), MINIMUM, "", minimum);
            result = _callApp(user, token, amount, order);
            _mailbox.write(order.receiveChainId, address(this), END, "", "");
        }
    }

    /// @dev Calls an order's app from the user's executor contract. If the proceeds pay the fee, forwards the rest of
    /// them. Only this order's amount and proceeds count, because the executor may hold tokens from earlier orders.
    function _callApp(address user, address token, uint256 amount, Order calldata order)
        private
        returns (bytes memory result)
    {
        uint256 before = order.feeFromProceeds ? _balance(order.receiveToken, _executor) : 0;
        _setAllowance(user, token, order.app, amount);
        result = _callAs(user, order.app, order.data);
        _setAllowance(user, token, order.app, 0);
        if (!order.feeFromProceeds) return result;
        uint256 proceeds = Math.saturatingSub(_balance(order.receiveToken, _executor), before);
        _pay(user, order.receiveToken, order.receiver, _lessFee(proceeds, order));
    }

    function _lessFee(uint256 amount, Order calldata order) private pure returns (uint256) {
        require(order.fee <= amount, FeeAboveAmount(order.fee, amount));
        return amount - order.fee;
    }

    function _pay(address user, address token, address to, uint256 amount) private {
        if (amount > 0) _callToken(user, token, abi.encodeCall(IERC20.transfer, (to, amount)));
    }

    /// @dev Sets an ERC-20 allowance. Resets it to zero first, as USDT requires, but only if it is non-zero, because
    /// BNB rejects approving zero.
    function _setAllowance(address user, address token, address app, uint256 amount) private {
        if (IERC20(token).allowance(_executor, app) > 0) {
            _callToken(user, token, abi.encodeCall(IERC20.approve, (app, 0)));
        }
        if (amount > 0) _callToken(user, token, abi.encodeCall(IERC20.approve, (app, amount)));
    }

    /// @dev Calls an ERC-20 function for a user. Accepts an empty result, since tokens such as USDT return nothing.
    function _callToken(address user, address token, bytes memory data) private {
        bytes memory response = _callAs(user, token, data);
        // slither-disable-next-line incorrect-equality: ERC-20 returns exactly `true`.
        require(response.length == 0 || bytes32(response) == bytes32(uint256(1)), TokenRefused(token));
    }

    function _callAs(address user, address target, bytes memory data) private returns (bytes memory) {
        (bool success, bytes memory response) = RelayedCall.relayCall(target, data, _salt(user));
        return Address.verifyCallResultFromTarget(target, success, response);
    }

    function _requireGain(address token, address receiver, uint256 before, uint256 atLeast) private view {
        uint256 received = Math.saturatingSub(_balance(token, receiver), before);
        require(received >= atLeast, ReceivedTooLittle(received, atLeast));
    }

    /// @dev Returns a balance, or zero if the token has no code yet: the order may itself deploy a wrapped token.
    function _balance(address token, address account) private view returns (uint256) {
        if (token == address(0)) return account.balance;
        return token.code.length == 0 ? 0 : IERC20(token).balanceOf(account);
    }

    /// @dev Returns an order's EIP-712 hash. It includes the user's address, so that the signature cannot be replayed
    /// for a smart wallet that the same key controls.
    function _hash(address user, Order calldata order) private pure returns (bytes32) {
        return keccak256(
            abi.encode(
                keccak256(bytes(ORDER_TYPE)),
                user,
                order.app,
                keccak256(order.data),
                order.receiver,
                order.receiveChainId,
                order.receiveToken,
                order.receiveAtLeast,
                order.relayer,
                order.fee,
                order.feeFromProceeds
            )
        );
    }

    function _salt(address user) private pure returns (bytes32) {
        return bytes32(uint256(uint160(user)));
    }
}
