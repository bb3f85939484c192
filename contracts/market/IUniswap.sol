// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

/// @title The calls that open a pool of Uniswap v3: one to its factory, and two to the pool.
interface IUniswap {
    function createPool(address one, address other, uint24 fee) external returns (IUniswap pool);

    function initialize(uint160 rootOfPrice) external;

    function mint(address owner, int24 fromTick, int24 toTick, uint128 liquidity, bytes calldata data) external;
}
