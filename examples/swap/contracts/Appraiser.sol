// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Multicall} from "@openzeppelin/contracts/utils/Multicall.sol";
import {ICallRouter} from "@superblock/sdk/contracts/ICallRouter.sol";

/// The feed's function, but without `view`, so that it also crosses behind the xT's first message.
interface IRemoteFeed {
    function price() external returns (uint256);
}

/// Gives a `view` function a price from another rollup.
contract Appraiser is Multicall {
    error FetchFirst();

    IRemoteFeed private immutable feed;
    uint256 private transient price;

    constructor(ICallRouter router, uint256 chainId, address feedThere) {
        feed = IRemoteFeed(router.createProxy(chainId, feedThere));
    }

    function fetch() external {
        price = feed.price();
    }

    function valueOf(uint256 amount) external view returns (uint256) {
        require(price != 0, FetchFirst());
        return amount * price;
    }
}
