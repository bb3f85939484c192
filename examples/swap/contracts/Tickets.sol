// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.28;

import {Ownable} from "@openzeppelin/contracts/access/Ownable.sol";
import {ERC721} from "@openzeppelin/contracts/token/ERC721/ERC721.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {ICallRouter} from "@superblock/sdk/contracts/ICallRouter.sol";

/// An NFT collection that is deployed on two rollups, and whose tokens move between them.
contract Tickets is ERC721("Ticket", "TICKET"), Ownable(msg.sender) {
    error NotYours(uint256 id);
    error NotThePeer(address caller);
    error WrongPrice(uint256 paid, uint256 price);

    ICallRouter private immutable router;
    uint256 private peerChainId;
    address private peer;

    mapping(uint256 id => uint256) public priceOf;

    constructor(ICallRouter router_) {
        router = router_;
    }

    function setPeer(uint256 chainId, address peer_) external onlyOwner {
        (peerChainId, peer) = (chainId, peer_);
    }

    /// Issues a ticket and offers it for sale. Issue each ID on only one of the rollups.
    function list(uint256 id, uint256 price) external onlyOwner {
        _mint(address(this), id);
        priceOf[id] = price;
    }

    function buy(uint256 id) external payable {
        require(msg.value == priceOf[id], WrongPrice(msg.value, priceOf[id]));
        _safeTransfer(address(this), msg.sender, id);
        Address.sendValue(payable(owner()), msg.value);
    }

    function sendToPeer(uint256 id, address to) external {
        require(msg.sender == ownerOf(id), NotYours(id));
        _burn(id);
        router.post(peerChainId, peer, abi.encodeCall(this.receiveFromPeer, (id, to)));
    }

    function receiveFromPeer(uint256 id, address to) external {
        require(msg.sender == router.proxyOf(peerChainId, peer), NotThePeer(msg.sender));
        _safeMint(to, id);
    }
}
