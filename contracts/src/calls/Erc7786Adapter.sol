// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC7786GatewaySource, IERC7786Recipient} from "@openzeppelin/contracts/interfaces/draft-IERC7786.sol";
import {InteroperableAddress} from "@openzeppelin/contracts/utils/draft-InteroperableAddress.sol";
import {ICallRouter} from "./ICallRouter.sol";

/// @title An ERC-7786 gateway whose messages arrive within the same xT, or not at all.
/// @notice It has the same address on every rollup. Addresses follow ERC-7930.
contract Erc7786Adapter is IERC7786GatewaySource {
    /// @notice Only the source rollup's ERC-7786 adapter contract may deliver a message.
    error NotTheAdapterOf(uint256 chainId, address caller);

    /// @notice The recipient of an ERC-7786 message did not accept it by returning the selector of `receiveMessage`.
    error NotAccepted(address recipient);

    ICallRouter public immutable router;

    /// @dev Counts delivered messages, because ERC-7786 requires a unique id for each.
    uint256 private _deliveries;

    constructor(ICallRouter router_) {
        router = router_;
    }

    /// @inheritdoc IERC7786GatewaySource
    function supportsAttribute(bytes4) external pure returns (bool) {
        return false;
    }

    /// @notice Delivers an ERC-7786 message to another rollup synchronously. Accepts no ether and no attributes.
    /// @return sendId always zero, which ERC-7786 uses for a message that needs no further step
    function sendMessage(bytes calldata recipient, bytes calldata payload, bytes[] calldata attributes)
        external
        payable
        returns (bytes32 sendId)
    {
        require(msg.value == 0, ICallRouter.ValueNotSupported());
        if (attributes.length > 0) revert UnsupportedAttribute(bytes4(attributes[0]));
        bytes memory sender = InteroperableAddress.formatEvmV1(block.chainid, msg.sender);
        emit MessageSent(sendId, sender, recipient, payload, 0, attributes);
        (uint256 chainId, address account) = InteroperableAddress.parseEvmV1Calldata(recipient);
        Erc7786Adapter peer = Erc7786Adapter(router.createProxy(chainId, address(this)));
        peer.deliver(block.chainid, msg.sender, account, payload);
    }

    /// @notice Passes an incoming ERC-7786 message to its recipient. Only the source rollup's adapter may call this.
    function deliver(uint256 source, address sender, address recipient, bytes calldata payload) external {
        require(msg.sender == router.proxyOf(source, address(this)), NotTheAdapterOf(source, msg.sender));
        bytes4 response = IERC7786Recipient(recipient).receiveMessage(
            bytes32(++_deliveries), InteroperableAddress.formatEvmV1(source, sender), payload
        );
        require(response == IERC7786Recipient.receiveMessage.selector, NotAccepted(recipient));
    }
}
