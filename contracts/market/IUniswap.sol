// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

/// @title The calls that the market makes to Uniswap v3: one to its factory, two to a pool and one to its router.
interface IUniswap {
    struct Sale {
        address sold;
        address bought;
        uint24 fee;
        address receiver;
        uint256 deadline;
        uint256 amount;
        uint256 minimum;
        uint160 priceLimit;
    }

    function createPool(address one, address other, uint24 fee) external returns (IUniswap pool);

    function initialize(uint160 rootOfPrice) external;

    function mint(address owner, int24 fromTick, int24 toTick, uint128 liquidity, bytes calldata data) external;

    function exactInputSingle(Sale calldata sale) external returns (uint256 bought);
}
