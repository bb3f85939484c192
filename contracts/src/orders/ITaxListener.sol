// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

/// @title How `OrdersV2` tells the token bridge that a token has taxed an order's input on its way to the executor.
/// @dev The bridge cannot infer this from the executor's balance. A donation could change that, and with it a message
/// of a committed xT that runs again.
interface ITaxListener {
    /// @notice Only the network's `OrdersV2` contract may call this.
    error NotOrders(address caller);

    /// @notice Notes that the running order offers an amount of a token, but has received `tax` less. A call with
    /// zeros ends this.
    function noteTax(address token, uint256 offered, uint256 tax) external;
}
