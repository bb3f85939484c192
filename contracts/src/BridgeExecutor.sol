// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20, SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";

/// @title The code behind every executor of the token bridge. The zero address stands for ether.
/// @dev The bridge holds everybody's tokens, so it must never call a target itself. `Orders` uses OpenZeppelin's
/// RelayedCall for the same purpose, but such a relayer cannot be paid in ether.
contract BridgeExecutor {
    error NotTheBridge(address caller);

    address private immutable _bridge = msg.sender;

    modifier onlyBridge() {
        require(msg.sender == _bridge, NotTheBridge(msg.sender));
        _;
    }

    receive() external payable {}

    /// @notice Calls the target, which may spend this amount during the call.
    function run(IERC20 token, uint256 amount, address target, bytes calldata data)
        external
        onlyBridge
        returns (bytes memory result)
    {
        if (address(token) == address(0) || amount == 0) return Address.functionCallWithValue(target, data, amount);
        SafeERC20.forceApprove(token, target, amount);
        result = Address.functionCall(target, data);
        if (token.allowance(address(this), target) > 0) SafeERC20.forceApprove(token, target, 0);
    }

    function payBridge(IERC20 token, uint256 amount) external onlyBridge {
        if (address(token) == address(0)) Address.sendValue(payable(_bridge), amount);
        else SafeERC20.safeTransfer(token, _bridge, amount);
    }
}
