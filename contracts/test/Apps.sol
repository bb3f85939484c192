// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {CrosschainTokenV2} from "../src/bridge/CrosschainTokenV2.sol";
import {TokenBridgeV2} from "../src/bridge/TokenBridgeV2.sol";
import {CallRouter} from "../src/calls/CallRouter.sol";
import {OrdersV2} from "../src/orders/OrdersV2.sol";
import {vm} from "./Vm.sol";

address constant ADAPTER = address(0xada97e2);
address constant OLDER_ORDERS = address(0x01d01);
address constant OLDER_BRIDGE = address(0x01d02);

/// @notice Deploys Orders and the bridge from forge's artifacts, so that a changed test does not compile them again.
function deployApps(CallRouter router, address olderOrders, address olderBridge)
    returns (OrdersV2 orders, TokenBridgeV2 bridge)
{
    bytes memory bridgeCode = vm.getCode("TokenBridgeV2");
    bytes memory arguments = abi.encode(router, ADAPTER, olderOrders, olderBridge, keccak256(bridgeCode));
    orders = OrdersV2(vm.deployCode("OrdersV2", arguments));
    orders.deployBridge(bridgeCode);
    bridge = TokenBridgeV2(payable(orders.bridge()));
}

function deployToken(address adapter, address owner, uint256 supply, OrdersV2 orders) returns (CrosschainTokenV2) {
    bytes memory arguments = abi.encode("Token", "T", adapter, owner, supply, orders);
    return CrosschainTokenV2(vm.deployCode("CrosschainTokenV2", arguments));
}
