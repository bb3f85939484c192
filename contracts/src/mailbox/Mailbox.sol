// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {MessageHashUtils} from "@openzeppelin/contracts/utils/cryptography/MessageHashUtils.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {IMailbox, MAILBOX_CLOSED} from "./IMailbox.sol";
import {Inbox} from "./Inbox.sol";

/// @title Holds the messages that cross-chain transactions (xTs) send to and from one rollup.
/// @notice Has the same address on every rollup. A block starts with its xTs. The coordinator calls begin() before each
/// xT's leg, and end() after the last leg. Applications can read and write messages only between those calls, so no
/// other transaction changes the inbox and outbox roots.
/// @dev The order of the state variables must not change: EIP-1186 proofs address the slots by number. Append, never
/// reorder. README.md and Mailbox.json list the storage layout, and a test checks it.
contract Mailbox is IMailbox {
    /// @notice A message from another chain, as the coordinator delivers it.
    struct Message {
        uint256 chainMessageSender;
        address sender;
        address receiver;
        uint256 sessionId;
        bytes label;
        bytes data;
    }

    /// @notice An xT's incoming messages exceed the mailbox's capacity. Sequencers refuse such an xT before this call.
    error DeliveryTooLarge(uint256 size);

    /// @notice The call that opens the mailbox for an xT ran in a different block than it was built for.
    error WrongBlock(uint256 named, uint256 current);

    /// @notice The mailbox cannot be opened at a zero gas price, which marks an L1 deposit. Simulations must set one
    /// too.
    error NoGasPrice();

    /// @notice The chain ids of the xT's other rollups, as passed to begin(), must be unique and ascending.
    error PartnersOutOfOrder();

    /// @notice The mailbox has an admin already.
    error AlreadyActive(address admin);

    /// @notice Activating the mailbox needs the network owner's signature over this chain's id and the caller.
    error NotPermitted(address caller);

    /// @notice The network's owner has not permitted this coordinator.
    error CoordinatorNotPermitted(address coordinator);

    /// @notice Only the rollup's admin may change the mailbox's keys or reset its inbox and outbox roots.
    error NotAdmin(address caller);

    /// @notice The admin has not named the caller as its successor.
    error NotPendingAdmin(address caller);

    /// @notice The inbox and outbox roots cannot be reset while the mailbox is open for xTs.
    error XtRunning();

    event AdminTransferStarted(address indexed next);
    event AdminChanged(address indexed previous, address indexed current);

    /// @notice The inbox and outbox roots for a partner rollup were reset to zero.
    /// @param count the number of resets so far, including this one
    event RootsReset(uint256 indexed partner, uint256 count);

    /// @notice The coordinator opened the mailbox for an xT, whose leg runs next. `partners` are its other rollups.
    event XtBegun(bytes32 indexed xtId, uint256[] partners);

    /// @notice The mailbox was closed, after the last xT of the block.
    event XtsEnded();

    /// @notice The account that opens and closes the mailbox, or zero if nobody may. Storage slot 0, bytes 0 to 19.
    address public coordinator;

    /// @dev The block in which the coordinator last opened the mailbox. In any later block the mailbox counts as
    /// closed, even if end() was never called. Storage slot 0, bytes 20 to 24.
    uint40 private _lastBlock;

    /// @dev The number of xTs in the latest block that had any. With a storage proof of it, the block store verifies
    /// that the block ran no unexpected xT. It also makes every begin() change this slot, which keeps the gas cost
    /// constant. Storage slot 0, bytes 25 and 26.
    uint16 private _begins;

    /// @dev True while the mailbox is open for xTs, from begin() to end(). Storage slot 0, byte 27.
    bool private _isOpen;

    /// @dev The size in bytes of the messages delivered to the running xT. Storage slot 0, bytes 28 and 29.
    uint16 private _delivered;

    /// @notice The running hash of all xTs with a chain and all messages read from it, by chain id. Storage slot 1.
    mapping(uint256 chainMessageSender => bytes32) public inboxRoot;

    /// @notice The running hash of all xTs with a chain and all messages written to it, by chain id. Storage slot 2.
    mapping(uint256 chainMessageRecipient => bytes32) public outboxRoot;

    /// @dev Records the messages that the running xT has written or read, to reject duplicates. Each entry holds the
    /// xT's block number and index in that block (8 bytes), and up to four truncated message hashes (6 bytes each). The
    /// next xT overwrites the entries, so the storage does not grow. Storage slot 3.
    mapping(uint256 index => uint256 word) private _fingerprints;

    /// @dev The messages delivered to the running xT. Storage slots 4 to 35.
    bytes32[32] private _inbox;

    /// @notice The rollup's admin, or zero until activate(). Storage slot 36.
    address public admin;

    /// @notice Counts how often the admin has reset the mailbox roots for a partner rollup, so that a storage proof can
    /// reveal a reset without the block's receipts. Storage slot 37.
    mapping(uint256 partner => uint256) public resets;

    /// @notice The nominated next admin, who has yet to accept, or zero. Storage slot 38.
    address public pendingAdmin;

    /// @notice The only account that the admin may make the coordinator. Storage slot 39, bytes 0 to 19.
    address public permitted;

    /// @notice How often `permitted` was replaced. A permit covers this count, so it works once. Storage slot 39, bytes
    /// 20 to 27.
    uint64 public replacements;

    /// @notice The network's owner. It is the only constructor argument, so the mailbox has the same CREATE2 address on
    /// all rollups of a network.
    address public immutable owner;

    /// @dev The start of the transient storage that logs this transaction's outgoing messages. This slot holds the
    /// log's length in words.
    uint256 private constant WRITES = 0x100000000;

    /// @dev The fee recipient of every OP Stack block: the predeploy SequencerFeeVault.
    address private constant OP_FEE_VAULT = 0x4200000000000000000000000000000000000011;

    /// @dev Requires that the coordinator is both the caller and the transaction's sender. Otherwise, if it ever
    /// delegated its account to code (EIP-7702), a leg could act as the coordinator by calling that code.
    modifier onlyCoordinator() {
        require(msg.sender == coordinator && msg.sender == tx.origin, NotCoordinator(msg.sender));
        _;
    }

    modifier onlyAdmin() {
        require(msg.sender == admin, NotAdmin(msg.sender));
        _;
    }

    modifier whenOpen() {
        // slither-disable-next-line incorrect-equality: the mailbox is open in exactly one block.
        require(_isOpen && _lastBlock == block.number, MAILBOX_CLOSED);
        _;
    }

    constructor(address networkOwner) {
        // slither-disable-next-line missing-zero-check: with a zero owner, nobody could ever activate the mailbox.
        owner = networkOwner;
        Inbox.initialize(_inbox);
        // Pre-fill the storage that detects duplicate messages. A slot's first write costs extra gas, so an xT's gas
        // use, and with it its tip, would otherwise depend on whether another xT wrote the slot first.
        for (uint256 i = 0; i < 16; i++) _fingerprints[i] = 1;
    }

    /// @notice Makes the caller the admin and names the first coordinator. Anybody may deploy the mailbox, but
    /// nobody can open it before this call, which succeeds once.
    /// @param permit the owner's signature (EIP-2098) of `permitHash(caller)`. The owner itself needs none.
    function activate(address firstCoordinator, bytes calldata permit) external {
        require(admin == address(0), AlreadyActive(admin));
        require(msg.sender == owner || _isByOwner(permit, permitHash(msg.sender)), NotPermitted(msg.sender));
        _setAdmin(msg.sender);
        // slither-disable-next-line missing-zero-check: with zero the mailbox stays closed until a replacement.
        permitted = firstCoordinator;
        _setCoordinator(firstCoordinator);
    }

    /// @notice Delivers an xT's messages and opens the mailbox for its leg, which runs next. Unread messages of the
    /// previous xT are discarded.
    /// @param blockNumber the only block in which this call succeeds, so that it cannot be replayed after a reorg
    /// @param partners the xT's other rollups, ascending. The xT's id is hashed into the inbox and outbox roots kept
    /// for each of them. So if only one of two rollups runs the xT, their roots differ, even if it has no messages.
    function begin(uint256 blockNumber, bytes32 xtId, uint256[] calldata partners, Message[] calldata messages)
        external
        onlyCoordinator
    {
        // slither-disable-next-line incorrect-equality: the coordinator's transaction is valid in exactly one block.
        require(block.number == blockNumber, WrongBlock(blockNumber, block.number));
        require(!_mayBeDeposit(), NoGasPrice());
        bytes memory packed = _pack(messages);
        Inbox.store(_inbox, packed);
        // Increment the xT counter, or restart it at 1 in a new block. Avoid a branch, so that the gas is constant.
        _begins = _begins * uint16(SafeCast.toUint(_lastBlock == blockNumber)) + 1;
        _lastBlock = uint40(blockNumber);
        _isOpen = true;
        _delivered = uint16(packed.length);
        _accumulateXt(xtId, partners);
        emit XtBegun(xtId, partners);
    }

    /// @notice Closes the mailbox after the last leg of a block.
    function end() external onlyCoordinator whenOpen {
        _isOpen = false;
        emit XtsEnded();
    }

    /// @inheritdoc IMailbox
    function read(
        uint256 chainMessageSender,
        address sender,
        uint256 sessionId,
        bytes calldata label
    ) external whenOpen returns (bytes memory data) {
        bytes32 key = messageKey(
            chainMessageSender, block.chainid, sender, msg.sender, sessionId, label
        );
        data = _deliveredUnder(key, chainMessageSender, sender, sessionId, label);
        require(_isFirstUse(key), MessageAlreadyRead(key));
        inboxRoot[chainMessageSender] = _accumulate(inboxRoot[chainMessageSender], key, data);
        emit MessageConsumed(key, chainMessageSender, msg.sender, sender, sessionId, label, data);
    }

    /// @inheritdoc IMailbox
    function write(
        uint256 chainMessageRecipient,
        address receiver,
        uint256 sessionId,
        bytes calldata label,
        bytes calldata data
    ) external whenOpen {
        _requireOtherChain(chainMessageRecipient);
        bytes32 key = messageKey(
            block.chainid, chainMessageRecipient, msg.sender, receiver, sessionId, label
        );
        require(_isFirstUse(key), MessageExists(key));
        outboxRoot[chainMessageRecipient] = _accumulate(outboxRoot[chainMessageRecipient], key, data);
        emit MessageWritten(key, chainMessageRecipient, msg.sender, receiver, sessionId, label, data);
        _noteWrite();
    }

    /// @inheritdoc IMailbox
    function position() external view whenOpen returns (uint64 xt, uint64 messages) {
        xt = _runningXt();
        for (;; messages++) {
            uint256 word = _fingerprints[messages / 4];
            if (word >> 192 != xt || uint48(word >> (messages % 4 * 48)) == 0) break;
        }
    }

    /// @notice Switches the coordinator off or on again. The admin needs nobody's help for that.
    /// @param next `permitted`, or zero to switch it off. No xT runs then, not even a committed one.
    function setCoordinator(address next) external onlyAdmin {
        require(next == address(0) || next == permitted, CoordinatorNotPermitted(next));
        _setCoordinator(next);
    }

    /// @notice Replaces the coordinator's key. The mailbox believes its coordinator, so the admin cannot do that alone.
    /// @dev The owner needs a permit even as the caller, because an invented deposit can name any sender.
    /// @param permit the owner's signature (EIP-2098) of `replacementHash(next)`
    function replaceCoordinator(address next, bytes calldata permit) external onlyAdmin {
        require(next != address(0) && _isByOwner(permit, replacementHash(next)), CoordinatorNotPermitted(next));
        permitted = next;
        replacements++;
        _setCoordinator(next);
    }

    /// @notice Nominates the next admin, who must accept. Zero cancels the transfer.
    function transferAdmin(address next) external onlyAdmin {
        // slither-disable-next-line missing-zero-check: zero cancels the transfer.
        pendingAdmin = next;
        emit AdminTransferStarted(next);
    }

    /// @notice Completes a transfer of the mailbox's admin role. Only the nominated account may call this.
    function acceptAdmin() external {
        require(msg.sender == pendingAdmin, NotPendingAdmin(msg.sender));
        delete pendingAdmin;
        _setAdmin(msg.sender);
    }

    /// @notice Zeroes the mailbox's inbox and outbox roots for another rollup. If a root mismatch has suspended xTs
    /// between the two rollups, they resume once both have done so.
    function resetRoots(uint256 partner) external onlyAdmin {
        require(!_isOpen || _lastBlock != block.number, XtRunning());
        _requireOtherChain(partner);
        delete inboxRoot[partner];
        delete outboxRoot[partner];
        emit RootsReset(partner, ++resets[partner]);
    }

    /// @notice The digest that the owner signs to let an admin activate this chain's mailbox. It is an EIP-191
    /// message of 32 bytes, so a wallet can sign it.
    function permitHash(address firstAdmin) public view returns (bytes32) {
        bytes32 tag = keccak256("Superblock mailbox permit v1");
        return MessageHashUtils.toEthSignedMessageHash(keccak256(abi.encode(tag, block.chainid, firstAdmin)));
    }

    /// @notice The digest that the owner signs to let the admin replace the permitted coordinator with `next`. It is an
    /// EIP-191 message too.
    function replacementHash(address next) public view returns (bytes32) {
        bytes32 tag = keccak256("Superblock coordinator permit v1");
        return MessageHashUtils.toEthSignedMessageHash(
            keccak256(abi.encode(tag, block.chainid, address(this), replacements, permitted, next))
        );
    }

    /// @notice Returns the hash that identifies a mailbox message, computed from its six header fields.
    function messageKey(
        uint256 chainMessageSender,
        uint256 chainMessageRecipient,
        address sender,
        address receiver,
        uint256 sessionId,
        bytes calldata label
    ) public pure returns (bytes32) {
        return keccak256(
            abi.encodePacked(
                chainMessageSender, chainMessageRecipient, sender, receiver, sessionId, label
            )
        );
    }

    /// @dev Returns true if the transaction may be an OP Stack deposit from L1, with which a leaked coordinator key
    /// could bypass the sequencer. Deposits have a gas price of zero. That price is allowed only on a non-OP chain
    /// without a base fee, as in forge's tests.
    function _mayBeDeposit() private view returns (bool) {
        return tx.gasprice == 0 && (block.basefee != 0 || block.coinbase == OP_FEE_VAULT);
    }

    function _accumulateXt(bytes32 xtId, uint256[] calldata partners) private {
        uint256 last = 0;
        for (uint256 i = 0; i < partners.length; i++) {
            uint256 partner = partners[i];
            _requireOtherChain(partner);
            require(partner > last, PartnersOutOfOrder());
            inboxRoot[partner] = keccak256(abi.encode(inboxRoot[partner], xtId));
            outboxRoot[partner] = keccak256(abi.encode(outboxRoot[partner], xtId));
            last = partner;
        }
    }

    function _requireOtherChain(uint256 chainId) private view {
        require(chainId != 0 && chainId < 1 << 63 && chainId != block.chainid, InvalidRecipientChain(chainId));
    }

    function _pack(Message[] calldata messages) private view returns (bytes memory packed) {
        uint256 size = 0;
        for (uint256 i = 0; i < messages.length; i++) {
            size += Inbox.ENTRY_HEAD + messages[i].data.length;
        }
        require(size <= Inbox.MAX_BYTES, DeliveryTooLarge(size));
        packed = Inbox.allocate(size);
        uint256 offset = 0;
        for (uint256 i = 0; i < messages.length; i++) {
            Message calldata message = messages[i];
            bytes32 key = messageKey(
                message.chainMessageSender,
                block.chainid,
                message.sender,
                message.receiver,
                message.sessionId,
                message.label
            );
            offset = Inbox.put(packed, offset, key, message.data);
        }
    }

    function _deliveredUnder(
        bytes32 key,
        uint256 chainMessageSender,
        address sender,
        uint256 sessionId,
        bytes calldata label
    ) private view returns (bytes memory) {
        (bool found, bytes memory data) = Inbox.find(Inbox.load(_inbox, _delivered), key);
        if (found) return data;
        revert MessageNotFound(chainMessageSender, block.chainid, sender, msg.sender, sessionId, label, _writesSoFar());
    }

    /// @dev Marks a message as used, and returns true if the current xT has neither written nor read it before. Keys
    /// are compared in truncated form. About one pair in 10^14 collides, which can only make that one xT fail.
    function _isFirstUse(bytes32 key) private returns (bool isFirst) {
        uint256 xt = _runningXt();
        uint256 fingerprint = uint48(uint256(key)) | 1;
        for (uint256 i = 0; !isFirst; i++) {
            uint256 word = _fingerprints[i / 4];
            if (word >> 192 != xt) word = xt << 192;
            uint256 shift = i % 4 * 48;
            if (uint48(word >> shift) == fingerprint) return false;
            isFirst = uint48(word >> shift) == 0;
            if (isFirst) _fingerprints[i / 4] = word | fingerprint << shift;
        }
    }

    function _runningXt() private view returns (uint64) {
        return uint64(_lastBlock) << 16 | _begins;
    }

    function _accumulate(bytes32 root, bytes32 key, bytes memory data) private pure returns (bytes32) {
        return keccak256(abi.encode(root, key, data));
    }

    /// @dev Logs this mailbox write, so that a later MessageNotFound error can report the transaction's writes. The log
    /// is in transient storage (EIP-1153), so a reverted write disappears and each transaction starts with none.
    function _noteWrite() private {
        assembly ("memory-safe") {
            let next := add(add(WRITES, 1), tload(WRITES))
            tstore(next, caller())
            tstore(add(next, 1), calldatasize())
            next := add(next, 2)
            for { let from := 0 } lt(from, calldatasize()) { from := add(from, 32) } {
                tstore(next, calldataload(from))
                next := add(next, 1)
            }
            tstore(WRITES, sub(next, add(WRITES, 1)))
        }
    }

    function _writesSoFar() private view returns (bytes memory writes) {
        uint256 words;
        assembly ("memory-safe") {
            words := tload(WRITES)
        }
        writes = new bytes(words * 32);
        assembly ("memory-safe") {
            for { let i := 1 } iszero(gt(i, words)) { i := add(i, 1) } {
                mstore(add(writes, mul(i, 32)), tload(add(WRITES, i)))
            }
        }
    }

    function _isByOwner(bytes calldata permit, bytes32 digest) private view returns (bool) {
        if (permit.length != 64) return false;
        // slither-disable-next-line unused-return: the third result of `tryRecover` only describes the error.
        (address signer, ECDSA.RecoverError failure,) =
            ECDSA.tryRecover(digest, bytes32(permit[:32]), bytes32(permit[32:]));
        return failure == ECDSA.RecoverError.NoError && signer == owner;
    }

    function _setAdmin(address next) private {
        emit AdminChanged(admin, next);
        admin = next;
    }

    function _setCoordinator(address next) private {
        emit CoordinatorChanged(coordinator, next);
        coordinator = next;
    }
}
