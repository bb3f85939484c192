// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IMailbox} from "../contracts/src/IMailbox.sol";

/// The shop takes the money on one rollup, but only if the theatre issues a ticket on the other.
contract Shop {
    IMailbox immutable mailbox;
    uint256 immutable theatreChain;
    address immutable theatre;

    event Sold(uint256 seat, uint256 ticket);

    constructor(IMailbox mailbox_, uint256 theatreChain_, address theatre_) {
        (mailbox, theatreChain, theatre) = (mailbox_, theatreChain_, theatre_);
    }

    function buy(uint256 session, uint256 seat) external payable {
        require(msg.value == 1 ether, "a ticket costs 1 ether");
        mailbox.write(theatreChain, theatre, session, "order", abi.encode(msg.sender, seat));
        bytes memory answer = mailbox.read(theatreChain, theatre, session, "ticket");
        emit Sold(seat, abi.decode(answer, (uint256)));
    }
}

/// The theatre gives each seat away once, and takes orders only from the shop.
contract Theatre {
    IMailbox immutable mailbox;
    uint256 immutable shopChain;
    address immutable shop;
    uint256 tickets;
    mapping(uint256 seat => address) public holder;

    event Reserved(uint256 seat, address buyer);

    constructor(IMailbox mailbox_, uint256 shopChain_, address shop_) {
        (mailbox, shopChain, shop) = (mailbox_, shopChain_, shop_);
    }

    function reserve(uint256 session) external {
        bytes memory order = mailbox.read(shopChain, shop, session, "order");
        (address buyer, uint256 seat) = abi.decode(order, (address, uint256));
        require(holder[seat] == address(0), "the seat is taken");
        holder[seat] = buyer;
        mailbox.write(shopChain, shop, session, "ticket", abi.encode(++tickets));
        emit Reserved(seat, buyer);
    }
}
