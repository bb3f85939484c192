// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";

/// @notice An ordinary token, until a test has it rebase, tax, cap or block transfers. Nothing gives that away.
contract FickleToken is ERC20("Fickle", "F") {
    /// @notice What 100 shares are worth.
    uint256 public index = 100;

    uint256 private _tax;
    uint256 private _cap = type(uint256).max;
    address private _blocked = address(this);
    bool private _returnsFalse;

    function mint(address to, uint256 amount) external {
        super._update(address(0), to, amount * 100 / index);
    }

    function rebase(uint256 index_) external {
        index = index_;
    }

    function tax(uint256 percent) external {
        _tax = percent;
    }

    function cap(uint256 mostPerTransfer) external {
        _cap = mostPerTransfer;
    }

    function blockReceiver(address account) external {
        _blocked = account;
    }

    /// @notice Makes `transfer` return false although it succeeds, as Tron's USDT does.
    function returnFalse() external {
        _returnsFalse = true;
    }

    function balanceOf(address account) public view override returns (uint256) {
        return super.balanceOf(account) * index / 100;
    }

    function transfer(address to, uint256 amount) public override returns (bool) {
        return super.transfer(to, amount) && !_returnsFalse;
    }

    function _update(address from, address to, uint256 amount) internal override {
        require(to != _blocked && amount <= _cap, "refused");
        uint256 shares = amount * 100 / index;
        super._update(from, to, shares);
        super._update(to, address(0), shares * _tax / 100);
    }
}
