// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {ICallRouter} from "../src/calls/ICallRouter.sol";

/// @title Reads the supply of another rollup's token with a cross-rollup view.
contract SupplyReader {
    IERC20 private immutable _token;

    constructor(ICallRouter router, uint256 chainId, address token) {
        _token = IERC20(router.createProxy(chainId, token));
    }

    function totalSupply() external view returns (uint256) {
        return _token.totalSupply();
    }
}
