// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";

/// An oracle that exists on only one rollup.
contract PriceFeed is Ownable(msg.sender) {
    uint256 public price;

    function set(uint256 price_) external onlyOwner {
        price = price_;
    }
}
