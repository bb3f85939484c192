// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";

/// @title Rate-limits the net inflow of a token from one peer.
/// @notice The limit is a token bucket that starts full and refills linearly over an hour. Outflows also refill it, but
/// never above the limit. So a large holder can empty a full bucket by sending tokens out and back in.
/// @dev Time alone never shrinks the bucket, so a committed leg still passes if a reorg moves it to a later block.
/// OpenZeppelin's `RateLimiter` does not fit: outflows cannot refill it, and a scheduled increase would need an extra
/// storage write, for which such a leg may lack gas.
library HourlyLimit {
    /// @dev The state of one hourly rate limit. If `raisedAt` is not zero, the limit rises from `initial` to `raised`
    /// at that timestamp.
    struct Allowance {
        uint208 used;
        uint48 usedAt;
        uint208 initial;
        uint48 raisedAt;
        uint208 raised;
    }

    /// @notice The highest possible limit on a token's hourly inflow. Higher values are clamped to it.
    uint256 internal constant HIGHEST = type(uint208).max;

    /// @notice Sets a token's hourly inflow limit at once, and cancels any scheduled increase. Past usage still counts.
    function setLimit(Allowance storage self, uint256 amount) internal {
        // Record how much of the hourly limit is in use before changing it. Otherwise the new refill rate would apply
        // retroactively to the time since the last transfer.
        if (self.used != 0) _setUsed(self, _used(self));
        (self.initial, self.raisedAt) = (uint208(Math.min(amount, HIGHEST)), 0);
    }

    /// @notice Schedules an increase of a token's hourly inflow limit, replacing any pending increase.
    function raiseLimit(Allowance storage self, uint256 amount, uint48 time) internal {
        setLimit(self, limit(self));
        (self.raised, self.raisedAt) = (uint208(Math.min(amount, HIGHEST)), time);
    }

    /// @notice Counts bridged-in tokens against the hourly limit. Returns false and changes nothing if they exceed it.
    function tryTake(Allowance storage self, uint256 amount) internal returns (bool) {
        uint256 used = _used(self);
        if (amount > Math.saturatingSub(limit(self), used)) return false;
        if (amount != 0) _setUsed(self, used + amount);
        return true;
    }

    /// @notice Subtracts outgoing tokens from the used part of the hourly inflow limit. Never reverts.
    function giveBack(Allowance storage self, uint256 amount) internal {
        uint256 used = _used(self);
        if (used != 0) _setUsed(self, Math.saturatingSub(used, amount));
    }

    /// @notice Returns the current hourly inflow limit. The gas cost does not depend on whether a scheduled increase
    /// has taken effect yet.
    function limit(Allowance storage self) internal view returns (uint256) {
        if (self.raisedAt == 0) return self.initial;
        return Math.ternary(block.timestamp < self.raisedAt, self.initial, self.raised);
    }

    /// @notice Returns how many more tokens may be bridged in now without exceeding the hourly inflow limit.
    function available(Allowance storage self) internal view returns (uint256) {
        return Math.saturatingSub(limit(self), _used(self));
    }

    /// @dev Returns how much of a token's hourly inflow limit is in use. Usage decays linearly, by the limit per hour.
    function _used(Allowance storage self) private view returns (uint256) {
        uint256 change = Math.min(Math.max(self.raisedAt, self.usedAt), block.timestamp);
        uint256 refill = self.initial * (change - self.usedAt) + limit(self) * (block.timestamp - change);
        return Math.saturatingSub(self.used, refill / 1 hours);
    }

    function _setUsed(Allowance storage self, uint256 used) private {
        (self.used, self.usedAt) = (uint208(used), uint48(block.timestamp));
    }
}
