// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.4;

import {ITokenBridge} from "./ITokenBridge.sol";

/// @title What version 2 of the token bridge adds to `ITokenBridge`.
interface ITokenBridgeV2 is ITokenBridge {
    /// @notice This rollup's admin has not chosen the hourly limit for this token and peer rollup yet, so the token
    /// cannot cross. The admins of both rollups must choose one. See docs/rollups/limits.md.
    error LimitNotChosen(uint256 chainId, address token);

    /// @notice The token's balances change without transfers, which a wrapped token cannot follow. Bridge a version of
    /// it with fixed balances, such as an ERC-4626 share.
    error RebasingToken(address token);

    /// @notice The bridge holds less of the token than it has locked, so a new deposit would share in that loss.
    /// `fill` repairs this.
    error TokenShortfall(address token, uint256 held, uint256 locked);

    /// @notice The token is a wrapper of an older bridge. Send it home through that bridge.
    error OlderWrapper(address token, address bridge);

    /// @notice An order may call `sendAndCall` only on the bridge of its own version. Another bridge would take the
    /// order's executor for the owner of the remote account.
    error BridgeOfAnotherVersion(address bridge);

    /// @notice The admin has chosen the hourly limit that ether and wrapped ether start with. Zero means not chosen.
    event EtherLimitSet(uint256 limit);

    /// @notice The admin has chosen whether tokens start without an hourly limit.
    event UnlimitedByDefaultSet(bool unlimited);

    /// @notice Returns whether this rollup's admin has chosen a limit that applies to a token and a peer rollup.
    /// @param token its address on this rollup
    function hasLimit(uint256 chainId, address token) external view returns (bool);
}
