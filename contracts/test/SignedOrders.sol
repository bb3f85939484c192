// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ITokenBridge} from "../src/bridge/ITokenBridge.sol";
import {TokenBridgeV2} from "../src/bridge/TokenBridgeV2.sol";
import {IPermit2} from "../src/orders/IPermit2.sol";
import {IOrders} from "../src/orders/IOrders.sol";
import {OrdersV2} from "../src/orders/OrdersV2.sol";
import {deployApps, OLDER_BRIDGE, OLDER_ORDERS} from "./Apps.sol";
import {TwoRollups} from "./TwoRollups.sol";
import {vm} from "./Vm.sol";

uint256 constant ALL = type(uint256).max;

/// @notice Returns a list of one call, which is offered all that has arrived of a token.
function oneCall(address target, address token, bytes memory data) pure returns (ITokenBridge.Call[] memory calls) {
    calls = new ITokenBridge.Call[](1);
    calls[0] = ITokenBridge.Call(target, token, ALL, 0, data);
}

/// @notice Signs orders as a wallet does, and makes their legs as a relayer does. It runs the real Permit2.
abstract contract SignedOrders is TwoRollups {
    struct Signed {
        address user;
        IPermit2.PermitTransferFrom permit;
        IOrders.Order order;
        bytes signature;
        bytes approval;
    }

    /// @dev The wallet signs this.
    struct Typed {
        IPermit2.TokenPermissions permitted;
        address spender;
        uint256 nonce;
        uint256 deadline;
        Witness witness;
    }

    struct Witness {
        address user;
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

    address internal constant RELAYER = address(0x7e1a7);
    string internal constant ORDER = "Order(address user,address app,bytes data,address receiver,"
        "uint256 receiveChainId,address receiveToken,uint256 receiveAtLeast,address relayer,uint256 fee,"
        "bool feeFromProceeds)";

    OrdersV2 internal orders;
    TokenBridgeV2 internal bridge;
    IPermit2 internal permit2;

    /// @dev Deploys a network whose admin, this contract, has chosen to limit no token.
    function _deployOrders() internal {
        _deployRouter();
        _deployApps(OLDER_ORDERS, OLDER_BRIDGE);
        bridge.setUnlimitedByDefault(true);
    }

    function _deployApps(address olderOrders, address olderBridge) internal {
        (orders, bridge) = deployApps(router, olderOrders, olderBridge);
        permit2 = orders.PERMIT2();
        string memory code = vm.readFile("../libs/contract-bindings/src/main/resources/external/Permit2.hex");
        vm.etch(address(permit2), vm.parseBytes(code));
    }

    function _witness(Signed memory it) internal pure returns (Witness memory) {
        IOrders.Order memory o = it.order;
        return Witness(
            it.user, o.app, o.data, o.receiver, o.receiveChainId, o.receiveToken, o.receiveAtLeast, o.relayer, o.fee,
            o.feeFromProceeds
        );
    }

    /// @dev Forge's own EIP-712 encoder hashes the order, so a mistake in the contract's hash shows.
    function _sign(Signed memory it, uint256 key) internal view returns (Signed memory) {
        string memory permitType = string.concat(
            "PermitWitnessTransferFrom(TokenPermissions permitted,address spender,uint256 nonce,uint256 deadline,"
            "Order witness)",
            ORDER,
            "TokenPermissions(address token,uint256 amount)"
        );
        Typed memory typed =
            Typed(it.permit.permitted, address(orders), it.permit.nonce, it.permit.deadline, _witness(it));
        bytes32 message = vm.eip712HashStruct(permitType, abi.encode(typed));
        (, bytes memory domain) = address(permit2).staticcall(abi.encodeWithSignature("DOMAIN_SEPARATOR()"));
        (bytes32 r, bytes32 vs) = vm.signCompact(key, keccak256(abi.encodePacked("\x19\x01", domain, message)));
        it.signature = abi.encodePacked(r, vs);
        return it;
    }

    function _execute(Signed memory it) internal view returns (Leg memory) {
        bytes memory data = abi.encodeCall(orders.execute, (it.user, it.permit, it.order, it.signature, it.approval));
        return Leg(RELAYER, address(orders), data);
    }

    function _check(uint256 origin, uint256 calls) internal view returns (Leg memory) {
        return Leg(RELAYER, address(orders), abi.encodeCall(orders.serve, (origin, _times(origin, calls))));
    }
}
