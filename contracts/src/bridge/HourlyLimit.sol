// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title Limits how fast a token's net amount comes in from one peer.
/// @notice The allowance starts full, and refills evenly in an hour. What goes out refills it too, but never beyond
/// the limit. So whoever has as many tokens as the limit can use it up, by sending them out and back.
/// @dev Time only adds to the allowance, so a leg that passes in one block also passes on the same state in a later
/// one. That matters because a rollup may have to put a committed leg back.
/// OpenZeppelin's `RateLimiter` has no refund, and changes its rate only by a write, for which that leg may lack gas.
library HourlyLimit {
    /// @dev `raised` takes the place of `initial` at the time `raisedAt`, unless that is zero.
    struct Allowance {
        uint208 used;
        uint48 usedAt;
        uint208 initial;
        uint48 raisedAt;
        uint208 raised;
    }

    /// @notice A higher limit counts as this one.
    uint256 internal constant HIGHEST = type(uint208).max;

    /// @notice Changes the limit now, and cancels a raise that waits. What has been used stays used.
    function setLimit(Allowance storage self, uint256 amount) internal {
        // Otherwise the new rate would also hold for the time since the last transfer.
        if (self.used != 0) _setUsed(self, _used(self));
        (self.initial, self.raisedAt) = (uint208(Math.min(amount, HIGHEST)), 0);
    }

    /// @notice Raises the limit at a later time, in place of a raise that waits.
    function raiseLimit(Allowance storage self, uint256 amount, uint48 time) internal {
        setLimit(self, limit(self));
        (self.raised, self.raisedAt) = (uint208(Math.min(amount, HIGHEST)), time);
    }

    /// @notice Counts an amount that comes in. Returns false, and changes nothing, if it is more than is available.
    function tryTake(Allowance storage self, uint256 amount) internal returns (bool) {
        uint256 used = _used(self);
        if (amount > Math.saturatingSub(limit(self), used)) return false;
        if (amount != 0) _setUsed(self, used + amount);
        return true;
    }

    /// @notice Counts an amount that goes out. It never fails.
    function giveBack(Allowance storage self, uint256 amount) internal {
        uint256 used = _used(self);
        if (used != 0) _setUsed(self, Math.saturatingSub(used, amount));
    }

    /// @notice Returns the limit that holds now. It costs the same gas before and after a raise.
    function limit(Allowance storage self) internal view returns (uint256) {
        if (self.raisedAt == 0) return self.initial;
        return Math.ternary(block.timestamp < self.raisedAt, self.initial, self.raised);
    }

    /// @notice Returns the most that may come in now.
    function available(Allowance storage self) internal view returns (uint256) {
        return Math.saturatingSub(limit(self), _used(self));
    }

    /// @dev Each second refills at the rate of the limit that held in it.
    function _used(Allowance storage self) private view returns (uint256) {
        uint256 change = Math.min(Math.max(self.raisedAt, self.usedAt), block.timestamp);
        uint256 refill = self.initial * (change - self.usedAt) + limit(self) * (block.timestamp - change);
        return Math.saturatingSub(self.used, refill / 1 hours);
    }

    function _setUsed(Allowance storage self, uint256 used) private {
        (self.used, self.usedAt) = (uint208(used), uint48(block.timestamp));
    }
}
