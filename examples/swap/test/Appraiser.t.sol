// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Rollups} from "@superblock/sdk/forge/Rollups.sol";
import {Appraiser} from "../contracts/Appraiser.sol";
import {PriceFeed} from "../contracts/PriceFeed.sol";

contract AppraiserTest is Rollups {
    Appraiser appraiser;

    function setUp() public {
        (uint256 a, uint256 b) = addDevnet();
        on(b);
        PriceFeed feed = new PriceFeed();
        feed.set(7);
        on(a);
        appraiser = new Appraiser(router, b, address(feed));
    }

    function testUsesTheOtherRollupsPrice() public {
        bytes[] memory calls = new bytes[](2);
        calls[0] = abi.encodeCall(appraiser.fetch, ());
        calls[1] = abi.encodeCall(appraiser.valueOf, (6));
        bytes memory result = xt(address(0xA11CE), address(appraiser), abi.encodeCall(appraiser.multicall, (calls)));
        assert(abi.decode(abi.decode(result, (bytes[]))[1], (uint256)) == 42);
    }
}
