// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {DemoToken} from "./DemoToken.sol";
import {IMailbox} from "../src/mailbox/IMailbox.sol";

/// @title Burns tokens on one chain and mints them on the other, both or neither.
/// @notice It is a fixture of the benchmarks. Never use it for real tokens: it trusts its own address on every chain,
/// so any rollup can mint. Apps use CrosschainToken.
contract Bridge {
    bytes public constant TRANSFER = "TRANSFER";
    bytes public constant ACK = "ACK";

    error WrongAcknowledgement(uint256 destinationChain, uint256 sessionId);

    event Sent(
        uint256 indexed destinationChain,
        address indexed from,
        address indexed to,
        uint256 amount,
        uint256 sessionId
    );
    event Received(
        uint256 indexed sourceChain,
        address indexed from,
        address indexed to,
        uint256 amount,
        uint256 sessionId
    );

    IMailbox public immutable mailbox;
    DemoToken public immutable token;

    /// @param holders accounts that each start with {amount} of this chain's token
    constructor(IMailbox mailbox_, address[] memory holders, uint256 amount) {
        mailbox = mailbox_;
        token = new DemoToken(holders, amount);
    }

    /// @notice Burns the caller's tokens and waits for the other chain's acknowledgement of the mint.
    function send(uint256 destinationChain, address to, uint256 amount, uint256 sessionId) external {
        token.burn(msg.sender, amount);
        bytes memory transfer = abi.encode(msg.sender, to, amount);
        mailbox.write(destinationChain, address(this), sessionId, TRANSFER, transfer);
        bytes memory acknowledged = mailbox.read(destinationChain, address(this), sessionId, ACK);
        require(
            keccak256(acknowledged) == keccak256(transfer),
            WrongAcknowledgement(destinationChain, sessionId)
        );
        emit Sent(destinationChain, msg.sender, to, amount, sessionId);
    }

    /// @notice Mints the tokens that the other chain burned, and sends an acknowledgement. Anyone may call it.
    /// @dev A mailbox message can be read only once, so one transfer cannot mint twice.
    function receiveTokens(uint256 sourceChain, uint256 sessionId)
        external
        returns (address to, uint256 amount)
    {
        bytes memory transfer = mailbox.read(sourceChain, address(this), sessionId, TRANSFER);
        address from;
        (from, to, amount) = abi.decode(transfer, (address, address, uint256));
        token.mint(to, amount);
        mailbox.write(sourceChain, address(this), sessionId, ACK, transfer);
        emit Received(sourceChain, from, to, amount, sessionId);
    }
}
