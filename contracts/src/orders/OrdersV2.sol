// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {EIP7702Utils} from "@openzeppelin/contracts/account/utils/EIP7702Utils.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/IERC20Permit.sol";
import {Bytes} from "@openzeppelin/contracts/utils/Bytes.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {LowLevelCall} from "@openzeppelin/contracts/utils/LowLevelCall.sol";
import {Funds} from "../bridge/Funds.sol";
import {CallRouter} from "../calls/CallRouter.sol";
import {BridgeDeployer} from "./BridgeDeployer.sol";
import {IPermit2, PERMIT2_ADDRESS} from "./IPermit2.sol";
import {OrderEscrow} from "./OrderEscrow.sol";
import {OrderExecution} from "./OrderExecution.sol";

/// @title Calls an app contract for a user who has signed one Permit2 message, or has opened an order on chain.
/// @notice The user authorizes a maximum to spend on this rollup, the call, and a minimum to receive on any rollup. The
/// contract has the same address on every rollup, and no owner. This file checks signed orders, and `OrderEscrow`
/// on-chain ones. See docs/apps/orders.md.
contract OrdersV2 is OrderEscrow, BridgeDeployer {
    IPermit2 public constant PERMIT2 = IPermit2(PERMIT2_ADDRESS);

    bytes32 private constant ORDER_TYPE_HASH = keccak256(
        "Order(address user,address app,bytes data,address receiver,uint256 receiveChainId,address receiveToken,"
        "uint256 receiveAtLeast,address relayer,uint256 fee,bool feeFromProceeds)"
    );

    /// @dev Permit2 completes its own type with this. It is spelled out, because joining its parts costs gas.
    string private constant WITNESS_TYPE = "Order witness)Order(address user,address app,bytes data,address receiver,"
        "uint256 receiveChainId,address receiveToken,uint256 receiveAtLeast,address relayer,uint256 fee,"
        "bool feeFromProceeds)TokenPermissions(address token,uint256 amount)";

    string private constant PERMIT_TYPE_START =
        "PermitWitnessTransferFrom(TokenPermissions permitted,address spender,uint256 nonce,uint256 deadline,";
    string private constant PERMISSIONS_TYPE = "TokenPermissions(address token,uint256 amount)";

    bytes4 private constant DAI_PERMIT =
        bytes4(keccak256("permit(address,address,uint256,uint256,bool,uint8,bytes32,bytes32)"));
    bytes32 private constant ERC6492_SUFFIX = 0x6492649264926492649264926492649264926492649264926492649264926492;

    /// @notice Whether a contract lets orders with its ERC-1271 signature use its accounts on other rollups.
    mapping(address user => bool) public hasAccountAccess;

    /// @param adapter the network's ERC-7786 adapter
    /// @param olderOrders the address of version 1 of this contract, deployed or not
    /// @param olderBridge_ the address of version 1 of the token bridge, deployed or not
    /// @param bridgeCodeHash the hash of the creation code of `TokenBridgeV2`
    constructor(CallRouter router_, address adapter, address olderOrders, address olderBridge_, bytes32 bridgeCodeHash)
        BridgeDeployer(router_, adapter, olderOrders, olderBridge_, bridgeCodeHash)
        OrderExecution(router_)
    {}

    /// @notice Executes a signed order: pulls the user's tokens, pays the relayer's fee, calls the order's target
    /// contract and refunds the remainder. Anybody may call this.
    /// @param signature the user's, by ECDSA or ERC-1271. Permit2 checks it, with the nonce and the deadline.
    /// @param approval empty, or a call of the token's `permit` for Permit2, as in ERC-2612 or as DAI has it
    // slither-disable-next-line reentrancy-benign: this function is nonReentrant.
    function execute(
        address user,
        IPermit2.PermitTransferFrom calldata permit,
        Order calldata order,
        bytes calldata signature,
        bytes calldata approval
    ) external nonReentrant returns (bytes memory) {
        require(permit.permitted.token != Funds.ETHER || permit.permitted.amount == 0, NoSignedEther());
        if (approval.length > 0) _allowPermit2(user, permit.permitted, approval);
        return _run(_take(user, permit, order, _forPermit2(user, signature)), order);
    }

    /// @notice Allows or forbids orders with the caller's ERC-1271 signature to use the caller's accounts on other
    /// rollups. A key needs no such permission. A contract does, because many accept signatures that were never meant
    /// to control all they own: an order of amount zero needs no allowance.
    function setAccountAccess(bool allowed) external {
        hasAccountAccess[msg.sender] = allowed;
        emit AccountAccessSet(msg.sender, allowed);
    }

    /// @dev Submits the user's token `permit` that approves Permit2. Somebody may have submitted it already, so a
    /// failure matters only if the allowance is missing. The order's signature does not cover this calldata, so any
    /// other call is rejected.
    function _allowPermit2(address user, IPermit2.TokenPermissions calldata permitted, bytes memory approval) private {
        bytes4 selector = bytes4(approval);
        require(selector == IERC20Permit.permit.selector || selector == DAI_PERMIT, NotAPermit());
        require(Bytes.equal(Bytes.slice(approval, 4, 68), abi.encode(user, PERMIT2)), NotAPermit());
        (bool success, bytes memory response) = _executorOf(user).tryCall(permitted.token, approval);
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

    /// @dev Has Permit2 check an order's signature, and move its input to the user's executor.
    function _take(
        address user,
        IPermit2.PermitTransferFrom calldata permit,
        Order calldata order,
        bytes memory signature
    ) private returns (Funded memory it) {
        _prepare(it, user, permit.permitted.token, permit.permitted.amount);
        it.nonce = permit.nonce;
        bytes32 witness = _hash(user, order);
        IPermit2.SignatureTransferDetails memory details =
            IPermit2.SignatureTransferDetails(address(it.executor), it.amount);
        PERMIT2.permitWitnessTransferFrom(permit, details, user, witness, WITNESS_TYPE, signature);
        it.mayUseAccounts =
            user.code.length == 0 || hasAccountAccess[user] || _signerOf(permit, witness, signature) == user;
    }

    /// @dev Returns the key that has signed a permit, if any. An EIP-7702 account has both a key and code.
    function _signerOf(IPermit2.PermitTransferFrom calldata permit, bytes32 witness, bytes memory signature)
        private
        view
        returns (address signer)
    {
        bytes32 typeHash = keccak256(bytes(string.concat(PERMIT_TYPE_START, WITNESS_TYPE)));
        bytes32 permitted = keccak256(abi.encode(keccak256(bytes(PERMISSIONS_TYPE)), permit.permitted));
        bytes32 message = keccak256(abi.encode(typeHash, permitted, this, permit.nonce, permit.deadline, witness));
        (uint8 v, bytes32 r, bytes32 s) = ECDSA.parse(signature);
        // slither-disable-next-line unused-return: an invalid signature yields the zero address.
        (signer,,) = ECDSA.tryRecover(keccak256(bytes.concat(hex"1901", PERMIT2.DOMAIN_SEPARATOR(), message)), v, r, s);
    }

    /// @dev Returns an order's EIP-712 hash. It includes the user's address, so that the signature cannot be replayed
    /// for a smart wallet that the same key controls.
    function _hash(address user, Order calldata order) private pure returns (bytes32) {
        return keccak256(
            abi.encode(
                ORDER_TYPE_HASH,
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
}
