// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {RateLimiter} from "@openzeppelin/contracts/utils/RateLimiter.sol";

/// @title Limits how fast a token's net amount comes in from one peer.
/// @notice The allowance starts full, and refills evenly in an hour. What goes out refills it too, but never beyond
/// the limit. So whoever has as many tokens as the limit can use it up, by sending them out and back.
/// @dev Time only adds to the allowance, so a leg that passes in one block also passes on the same state in a later
/// one. That matters because a rollup may have to put a committed leg back.
library HourlyLimit {
    using RateLimiter for RateLimiter.RefillingBucket;

    /// @dev All keys of a bucket share one capacity, so each allowance has a bucket of its own.
    struct Allowance {
        RateLimiter.RefillingBucket bucket;
    }

    bytes32 private constant KEY = 0;

    /// @notice Changes the limit. What has been used stays used. A limit above 2^208 - 1 counts as that.
    function setLimit(Allowance storage self, uint256 amount) internal {
        // Otherwise the new rate would also hold for the time since the last transfer.
        if (self.bucket._items[KEY]._lastUsed != 0) self.bucket.sync(KEY);
        self.bucket.updateSettings(1 hours, uint208(Math.min(amount, type(uint208).max)));
    }

    /// @notice Counts an amount that comes in. Returns false, and changes nothing, if it is more than is available.
    function tryTake(Allowance storage self, uint256 amount) internal returns (bool) {
        return self.bucket.tryConsume(KEY, amount);
    }

    /// @notice Counts an amount that goes out. It never fails.
    function giveBack(Allowance storage self, uint256 amount) internal {
        uint256 used = self.bucket.used(KEY);
        if (used == 0) return;
        // OpenZeppelin has no refund. This is its `sync` with a smaller amount.
        self.bucket._items[KEY] =
            RateLimiter.RefillingBucketItem(uint208(Math.saturatingSub(used, amount)), uint48(block.timestamp));
    }

    function limit(Allowance storage self) internal view returns (uint256) {
        return self.bucket._capacity;
    }

    /// @notice Returns the most that may come in now.
    function available(Allowance storage self) internal view returns (uint256) {
        return self.bucket.available(KEY);
    }
}
