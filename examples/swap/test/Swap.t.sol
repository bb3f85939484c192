// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.27;

import {Ownable, Pool} from "../contracts/Pool.sol";
import {Swap} from "../contracts/Swap.sol";
import {Token} from "../contracts/Token.sol";

/// Runs both contracts on one chain, where they have each other's own address instead of a proxy.
contract SwapTest {
    address constant USER = address(0xA11CE);

    Token gold = new Token("GOLD");
    Token silver = new Token("SILVER");
    Pool pool = new Pool(silver);
    Swap swap = new Swap(gold, pool);

    function setUp() public {
        pool.transferOwnership(address(swap));
        silver.transfer(address(pool), 20_000e18);
        gold.approve(address(swap), type(uint256).max);
    }

    function testTakesGoldAndPaysSilver() public {
        swap.swap(10_000e18, 10_000e18, USER);
        assert(gold.balanceOf(address(swap)) == 10_000e18);
        assert(silver.balanceOf(USER) == 10_000e18);
    }

    function testRefusesBelowTheMinimum() public {
        try swap.swap(10_000e18, 10_001e18, USER) {
            revert("it swapped");
        } catch (bytes memory reason) {
            assert(bytes4(reason) == Pool.BelowMinimum.selector);
        }
    }

    function testOnlyTheSwapMakesThePoolPay() public {
        try pool.payOut(1e18, 0, USER) {
            revert("it paid");
        } catch (bytes memory reason) {
            assert(bytes4(reason) == Ownable.OwnableUnauthorizedAccount.selector);
        }
    }
}
