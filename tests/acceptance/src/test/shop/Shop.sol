// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

contract Stock {
    error OutOfStock(uint256 wanted, uint256 left);

    event Taken(address indexed by, uint256 count);

    uint256 private left = 5;

    function take(uint256 count) external returns (uint256 remaining) {
        require(count <= left, OutOfStock(count, left));
        emit Taken(msg.sender, count);
        return left -= count;
    }
}

contract Shop {
    Stock private immutable stock = new Stock();

    /// Calls the buyer back, who is on another rollup.
    function buy(uint256 count) external returns (uint256 remaining) {
        Buyer(msg.sender).confirm("paid");
        return stock.take(count);
    }
}

contract Buyer {
    function order(Shop shop, uint256 count) external returns (uint256) {
        return shop.buy(count);
    }

    /// Solidity checks the code size before a call without a result, and reverts instead of calling.
    function notify(Buyer other) external {
        other.confirm("hello");
    }

    function confirm(string calldata note) external {}

    function recurse(uint256 depth) external {
        if (depth > 0) this.recurse(depth - 1);
    }
}
