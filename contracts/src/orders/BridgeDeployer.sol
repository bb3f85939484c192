// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Create2} from "@openzeppelin/contracts/utils/Create2.sol";
import {CallRouter} from "../calls/CallRouter.sol";
import {ReceiverRule} from "./ReceiverRule.sol";

/// @title Deploys the token bridge from `OrdersV2`.
/// @dev Each of the two must know the other's address, so neither address can derive from the other as a constructor's
/// argument. The bridge has no arguments, and reads the network's addresses from its creator.
abstract contract BridgeDeployer is ReceiverRule {
    /// @notice The code is not that of this version's token bridge.
    error NotTheBridgeCode();

    constructor(CallRouter router, address adapter, address olderOrders, address olderBridge_, bytes32 bridgeCodeHash)
        ReceiverRule(Network({
            mailbox: address(router.mailbox()),
            router: address(router),
            adapter: adapter,
            orders: address(this),
            bridge: Create2.computeAddress(0, bridgeCodeHash),
            olderOrders: olderOrders,
            olderBridge: olderBridge_
        }))
    {}

    /// @notice Deploys this version's token bridge. Anybody may call this.
    function deployBridge(bytes calldata initCode) external {
        require(Create2.computeAddress(0, keccak256(initCode)) == bridge, NotTheBridgeCode());
        // slither-disable-next-line unused-return: the address was checked above.
        Create2.deploy(0, 0, initCode);
    }

    /// @notice Returns the addresses that the receiver rule knows.
    function network() external view returns (Network memory) {
        return _network();
    }
}
