// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IUniswap} from "./IUniswap.sol";

/// @title Opens a Uniswap v3 pool of gold and silver.
contract PoolOpener {
    /// @dev The fee is 0.3 %. Such a pool has no usable tick beyond the last one.
    uint24 private constant FEE = 3000;
    int24 private constant LAST_TICK = 887_220;

    IUniswap public immutable pool;
    IERC20 private immutable _gold;
    IERC20 private immutable _silver;

    /// @dev One gold costs one silver at first.
    constructor(IUniswap factory, IERC20 gold, IERC20 silver) {
        _gold = gold;
        _silver = silver;
        pool = factory.createPool(address(gold), address(silver), FEE);
        pool.initialize(1 << 96);
    }

    /// @notice Gives its gold and as much silver to the pool for good, at all prices. Call it before the first trade.
    function fillPool() external {
        pool.mint(address(this), -LAST_TICK, LAST_TICK, uint128(_gold.balanceOf(address(this))), "");
    }

    function uniswapV3MintCallback(uint256 first, uint256 second, bytes calldata) external {
        bool goldIsFirst = address(_gold) < address(_silver);
        _gold.transfer(address(pool), goldIsFirst ? first : second);
        _silver.transfer(address(pool), goldIsFirst ? second : first);
    }
}
