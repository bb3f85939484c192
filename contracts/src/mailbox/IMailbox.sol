// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.4;

// Outside a cross-chain transaction the mailbox reverts with this `Error(string)`, which every wallet can show.
// The relayer recognizes a cross-rollup call by this exact text.
string constant MAILBOX_CLOSED = "Superblock: this call crosses rollups. Use the network's wallet RPC or its SDK";

/// @title The mailbox as an application sees it.
/// @notice A message is named by six header fields: source chain, destination chain, sender, receiver,
/// session and label. See docs/spec/mailbox.md, "The mailbox".
interface IMailbox {
    /// @notice The message that was read has not been delivered to this chain.
    /// @param writtenBefore the transaction's earlier mailbox writes, so that a simulation can deliver them despite the
    /// revert. Each has the caller (32 bytes), the length of its call data (32 bytes) and the call data, padded to
    /// whole words.
    error MessageNotFound(
        uint256 chainMessageSender,
        uint256 chainMessageRecipient,
        address sender,
        address receiver,
        uint256 sessionId,
        bytes label,
        bytes writtenBefore
    );

    /// @notice The current xT has already read this mailbox message.
    error MessageAlreadyRead(bytes32 key);

    /// @notice The current xT has already written a mailbox message with the same header.
    error MessageExists(bytes32 key);

    /// @notice A message's destination must be another chain, with an id that is valid under EIP-2294.
    error InvalidRecipientChain(uint256 chainId);

    /// @notice Only the chain's coordinator delivers messages and opens and closes the mailbox.
    error NotCoordinator(address caller);

    /// @notice An application wrote a message; it is hashed into the outbox root of its recipient chain.
    event MessageWritten(
        bytes32 indexed key,
        uint256 indexed chainMessageRecipient,
        address indexed sender,
        address receiver,
        uint256 sessionId,
        bytes label,
        bytes data
    );

    /// @notice A message was read; it is hashed into the inbox root of its sender chain.
    event MessageConsumed(
        bytes32 indexed key,
        uint256 indexed chainMessageSender,
        address indexed receiver,
        address sender,
        uint256 sessionId,
        bytes label,
        bytes data
    );

    /// @notice The admin set a new coordinator, or zero to disable it.
    event CoordinatorChanged(address indexed previous, address indexed current);

    /// @notice Reads a message addressed to the caller, or reverts with MessageNotFound.
    /// @dev A read consumes the message: a second one reverts with MessageAlreadyRead. Never catch a failed read.
    function read(
        uint256 chainMessageSender,
        address sender,
        uint256 sessionId,
        bytes calldata label
    ) external returns (bytes memory data);

    /// @notice Writes a message from the caller to a contract or account on another chain.
    function write(
        uint256 chainMessageRecipient,
        address receiver,
        uint256 sessionId,
        bytes calldata label,
        bytes calldata data
    ) external;

    /// @notice Returns the current xT's progress on this chain. Reverts outside an xT, as `read` and `write` do.
    /// @return xt a number unique to the xT on this chain. Simulation cannot predict it, so keep it out of messages
    /// @return messages how many messages the xT has read or written on this chain
    function position() external view returns (uint64 xt, uint64 messages);
}
