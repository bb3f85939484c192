// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ERC7821} from "@openzeppelin/contracts/account/extensions/draft-ERC7821.sol";
import {ERC1155} from "@openzeppelin/contracts/token/ERC1155/ERC1155.sol";
import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";

/// Sells ERC-1155 tickets for ether, and buys them back. It knows nothing of other rollups.
contract Tickets is ERC1155("") {
    uint256 private immutable _price;

    /// What the shop pays for a ticket.
    uint256 public bid;

    constructor(uint256 price) {
        (_price, bid) = (price, price);
    }

    function buy(uint256 id) external payable {
        require(msg.value == _price, "wrong price");
        _mint(msg.sender, id, 1, "");
    }

    function sell(uint256 id) external {
        _burn(msg.sender, id, 1);
        Address.sendValue(payable(msg.sender), bid);
    }

    function setBid(uint256 newBid) external {
        bid = newBid;
    }
}

/// Burns 1 % of each transfer.
contract TaxedToken is ERC20("Taxed", "TAX") {
    function mint(address to, uint256 amount) external {
        _mint(to, amount);
    }

    function _update(address from, address to, uint256 amount) internal override {
        uint256 tax = from == address(0) ? 0 : amount / 100;
        if (tax > 0) super._update(from, address(0), tax);
        super._update(from, to, amount - tax);
    }
}

/// The code to which an EIP-7702 account delegates, so that it can send batches.
contract BatchWallet is ERC7821 {
    receive() external payable {}
}
