// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {InteroperableAddress} from "@openzeppelin/contracts/utils/draft-InteroperableAddress.sol";
import {CrosschainToken} from "../src/CrosschainToken.sol";
import {IUniswap} from "./IUniswap.sol";

/// @title Opens a Uniswap v3 pool of gold and silver, and trades there for the users of another rollup.
/// @notice Anybody can spend what it holds, so gold must arrive in the xT that sells it.
contract PoolAgent {
    /// @dev The fee is 0.3 %. Such a pool has no usable tick beyond the last one.
    uint24 private constant FEE = 3000;
    int24 private constant LAST_TICK = 887_220;

    IUniswap public immutable pool;
    IUniswap private immutable _swapRouter;
    CrosschainToken private immutable _gold;
    CrosschainToken private immutable _silver;

    /// @dev One gold costs one silver at first.
    constructor(IUniswap factory, IUniswap swapRouter, CrosschainToken gold, CrosschainToken silver) {
        _swapRouter = swapRouter;
        _gold = gold;
        _silver = silver;
        pool = factory.createPool(address(gold), address(silver), FEE);
        pool.initialize(1 << 96);
        gold.approve(address(swapRouter), type(uint256).max);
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

    /// @notice Sells gold through Uniswap's router, and sends the silver to an account of the home rollup.
    function sell(uint256 amount, uint256 minimum, uint256 home, address receiver) external returns (uint256 bought) {
        bought = _swapRouter.exactInputSingle(
            IUniswap.Sale(address(_gold), address(_silver), FEE, address(this), block.timestamp, amount, minimum, 0)
        );
        _silver.crosschainTransfer(InteroperableAddress.formatEvmV1(home, receiver), bought);
    }
}
