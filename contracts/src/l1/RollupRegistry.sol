// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Ownable, Ownable2Step} from "@openzeppelin/contracts/access/Ownable2Step.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {EnumerableSet} from "@openzeppelin/contracts/utils/structs/EnumerableSet.sol";

/// @title Lists the rollups, and the keys that the network's shared services sign with.
/// @notice Services poll `changes` for updates. A change takes effect in the first slot after its L1 block is
/// finalized. See docs/spec/settlement.md, "On L1", and docs/spec/messages.md, "Envelopes".
contract RollupRegistry is Ownable2Step {
    using EnumerableSet for EnumerableSet.AddressSet;

    /// @notice Whether a rollup is standalone or driven by op-node. Append, never reorder.
    enum RollupKind {
        Standalone,
        OpStack
    }

    /// @notice A rollup's registry entry.
    /// @param kind standalone or OP Stack. Only the registry's owner sets it, because an OP Stack rollup may reorg
    /// @param admin the only account that changes the rollup's keys
    /// @param anchorNumber the number of the rollup's last block before it joins the network. The mailbox must be empty
    /// in that block
    /// @param sequencer the address of the sequencer's signing key
    /// @param startingSlot the first slot that the rollup takes part in
    struct Rollup {
        uint256 chainId;
        RollupKind kind;
        address admin;
        uint64 anchorNumber;
        bytes32 anchorHash;
        address sequencer;
        address coordinator;
        address mailbox;
        string endpoint;
        uint64 startingSlot;
        bool active;
    }

    /// @notice The network's shared services that sign Kafka records. Append new values, and never reorder them.
    enum PublisherRole {
        SlotService,
        XtQueueService,
        BlockStoreService,
        SuperblockService,
        P2pGateway
    }

    struct PublisherKey {
        PublisherRole role;
        address key;
    }

    /// @notice A registry event, copied to storage because nodes prune old logs but always have the latest state.
    /// @param selector the event's first topic
    /// @param arguments all of the event's arguments, indexed or not, ABI-encoded
    struct Change {
        uint64 blockNumber;
        bytes32 selector;
        bytes arguments;
    }

    error InvalidChainId(uint256 chainId);
    error MissingField(string name);
    error AlreadyRegistered(uint256 chainId);
    error NotActive(uint256 chainId);
    error NotAdmin(uint256 chainId, address caller);
    error NotPendingAdmin(uint256 chainId, address caller);
    error PublisherKeyExists(PublisherRole role, address key);
    error UnknownPublisherKey(PublisherRole role, address key);

    event RollupRegistered(Rollup rollup);

    /// @notice The rollup's keys or its endpoint have changed. The event holds the whole new entry.
    event RollupUpdated(Rollup rollup);
    event AdminTransferStarted(uint256 indexed chainId, address indexed next);
    event RollupDeactivated(uint256 indexed chainId);
    event VerificationWaived(uint256 indexed chainId, bool waived);
    event XtsHalted(bool halted);
    event MailboxCodeNamed(bytes32 codeHash);
    event PublisherKeyAdded(PublisherRole indexed role, address indexed key);
    event PublisherKeyRemoved(PublisherRole indexed role, address indexed key);

    /// @notice True if a rollup's blocks are accepted without re-execution by a verifying client.
    mapping(uint256 chainId => bool) public verificationWaived;

    uint256[] private _chainIds;
    mapping(uint256 chainId => Rollup) private _rollups;
    mapping(PublisherRole role => EnumerableSet.AddressSet) private _publisherKeys;

    /// @notice The emergency stop: while it is true, the network starts no xT.
    bool public xtsHalted;

    /// @notice The Unix time until which a key was a rollup's sequencer key: 0 if never, and the maximum if it still
    /// is. Entries are never removed, so a rollup cannot repudiate a block that it has signed.
    mapping(uint256 chainId => mapping(address key => uint256)) public sequencerUntil;

    /// @notice The deployer of this registry. It is the permanent owner of every rollup's mailbox, even if the registry
    /// changes owner, so it determines the mailbox's address and code.
    address public immutable mailboxOwner;

    /// @notice The code hash that every rollup's mailbox must have. Services read it from here, so that upgrading them
    /// does not invalidate the deployed mailboxes.
    bytes32 public immutable mailboxCodeHash;

    Change[] private _changes;

    /// @notice A rollup's nominated next admin, who has yet to accept; zero if there is none.
    mapping(uint256 chainId => address) public pendingAdmin;

    constructor(address initialOwner, bytes32 codeHash) Ownable(initialOwner) {
        require(codeHash != bytes32(0), MissingField("mailboxCodeHash"));
        mailboxOwner = msg.sender;
        mailboxCodeHash = codeHash;
        emit MailboxCodeNamed(codeHash);
        _record(MailboxCodeNamed.selector, abi.encode(codeHash));
    }

    /// @notice Registers or reactivates a rollup, with a new anchor block. Only the owner may, because other rollups
    /// trust the state at the anchor and the code at `mailbox`, and the publisher calls `endpoint`.
    /// @param entry its `active` is ignored
    function register(Rollup calldata entry) external onlyOwner {
        uint256 chainId = entry.chainId;
        // The APIs give chain ids as JSON numbers, which JavaScript rounds from 2^53 on.
        require(chainId != 0 && chainId < 1 << 53, InvalidChainId(chainId));
        require(entry.anchorHash != bytes32(0), MissingField("anchorHash"));
        require(entry.mailbox != address(0), MissingField("mailbox"));
        require(bytes(entry.endpoint).length != 0, MissingField("endpoint"));
        require(entry.admin != address(0), MissingField("admin"));
        _requireKeys(entry.sequencer, entry.coordinator);
        require(!_rollups[chainId].active, AlreadyRegistered(chainId));
        if (_rollups[chainId].chainId == 0) _chainIds.push(chainId);
        _rollups[chainId] = entry;
        _rollups[chainId].active = true;
        sequencerUntil[chainId][entry.sequencer] = type(uint256).max;
        emit RollupRegistered(_rollups[chainId]);
        _record(RollupRegistered.selector, abi.encode(_rollups[chainId]));
    }

    /// @notice Changes an active rollup's keys. Only its admin may.
    function setKeys(uint256 chainId, address sequencer, address coordinator) external {
        Rollup storage rollup_ = _active(chainId);
        require(msg.sender == rollup_.admin, NotAdmin(chainId, msg.sender));
        _requireKeys(sequencer, coordinator);
        sequencerUntil[chainId][rollup_.sequencer] = block.timestamp;
        sequencerUntil[chainId][sequencer] = type(uint256).max;
        rollup_.sequencer = sequencer;
        rollup_.coordinator = coordinator;
        emit RollupUpdated(rollup_);
        _record(RollupUpdated.selector, abi.encode(rollup_));
    }

    /// @notice Nominates an active rollup's next admin, who must accept. Only its admin may. Zero cancels the transfer.
    function transferAdmin(uint256 chainId, address next) external {
        require(msg.sender == _active(chainId).admin, NotAdmin(chainId, msg.sender));
        pendingAdmin[chainId] = next;
        emit AdminTransferStarted(chainId, next);
    }

    /// @notice Completes a transfer of a rollup's admin role. Only the nominated account may call this.
    function acceptAdmin(uint256 chainId) external {
        Rollup storage rollup_ = _active(chainId);
        require(msg.sender == pendingAdmin[chainId], NotPendingAdmin(chainId, msg.sender));
        delete pendingAdmin[chainId];
        rollup_.admin = msg.sender;
        emit RollupUpdated(rollup_);
        _record(RollupUpdated.selector, abi.encode(rollup_));
    }

    /// @notice Changes the URL of an active rollup's sequencer.
    function setEndpoint(uint256 chainId, string calldata endpoint) external onlyOwner {
        Rollup storage rollup_ = _active(chainId);
        require(bytes(endpoint).length != 0, MissingField("endpoint"));
        rollup_.endpoint = endpoint;
        emit RollupUpdated(rollup_);
        _record(RollupUpdated.selector, abi.encode(rollup_));
    }

    /// @notice Deactivates a rollup. Its admin or the owner may call this. The entry is kept, so that past superblocks
    /// can be verified.
    function deactivate(uint256 chainId) external {
        Rollup storage rollup_ = _active(chainId);
        require(msg.sender == rollup_.admin || msg.sender == owner(), NotAdmin(chainId, msg.sender));
        rollup_.active = false;
        delete pendingAdmin[chainId];
        sequencerUntil[chainId][rollup_.sequencer] = block.timestamp;
        emit RollupDeactivated(chainId);
        _record(RollupDeactivated.selector, abi.encode(chainId));
    }

    /// @notice Sets whether a rollup's blocks are accepted without re-execution. If so, other rollups must trust its
    /// state. Call it before `register`, so that the rollup's first block need not wait for a verifying client.
    function waiveVerification(uint256 chainId, bool waived) external onlyOwner {
        verificationWaived[chainId] = waived;
        emit VerificationWaived(chainId, waived);
        _record(VerificationWaived.selector, abi.encode(chainId, waived));
    }

    /// @notice Halts or resumes cross-chain transactions. Blocks and settlement are not affected.
    function haltXts(bool halted) external onlyOwner {
        xtsHalted = halted;
        emit XtsHalted(halted);
    }

    /// @notice Adds a signing key for a service role. A role may have several keys, for rotation and replicas.
    function addPublisherKey(PublisherRole role, address key) external onlyOwner {
        require(key != address(0), MissingField("key"));
        require(_publisherKeys[role].add(key), PublisherKeyExists(role, key));
        emit PublisherKeyAdded(role, key);
        _record(PublisherKeyAdded.selector, abi.encode(role, key));
    }

    function removePublisherKey(PublisherRole role, address key) external onlyOwner {
        require(_publisherKeys[role].remove(key), UnknownPublisherKey(role, key));
        emit PublisherKeyRemoved(role, key);
        _record(PublisherKeyRemoved.selector, abi.encode(role, key));
    }

    /// @notice Returns a page of the registry's changes to rollups, re-execution exemptions and keys, oldest first.
    /// @return head the current L1 block number, so that the caller can detect a lagging L1 node
    /// @return page at most `most` changes, starting at index `skipped`
    function changes(uint256 skipped, uint256 most) external view returns (uint256 head, Change[] memory page) {
        page = new Change[](Math.min(most, Math.saturatingSub(_changes.length, skipped)));
        for (uint256 i = 0; i < page.length; i++) {
            page[i] = _changes[skipped + i];
        }
        return (block.number, page);
    }

    /// @notice Every rollup ever registered, in order of registration, the inactive ones too.
    function rollups() external view returns (Rollup[] memory all) {
        all = new Rollup[](_chainIds.length);
        for (uint256 i = 0; i < all.length; i++) {
            all[i] = _rollups[_chainIds[i]];
        }
    }

    /// @notice Returns a rollup's entry, whose chainId is 0 if it was never registered.
    function rollup(uint256 chainId) external view returns (Rollup memory) {
        return _rollups[chainId];
    }

    /// @notice Returns the current signing keys of the network's shared services, ordered by service role.
    function publisherKeys() external view returns (PublisherKey[] memory all) {
        uint256 roles = uint256(type(PublisherRole).max) + 1;
        uint256 count = 0;
        for (uint256 role = 0; role < roles; role++) {
            count += _publisherKeys[PublisherRole(role)].length();
        }
        all = new PublisherKey[](count);
        uint256 next = 0;
        for (uint256 role = 0; role < roles; role++) {
            address[] memory keys = _publisherKeys[PublisherRole(role)].values();
            for (uint256 i = 0; i < keys.length; i++) {
                all[next++] = PublisherKey(PublisherRole(role), keys[i]);
            }
        }
    }

    function isPublisherKey(PublisherRole role, address key) external view returns (bool) {
        return _publisherKeys[role].contains(key);
    }

    function _record(bytes32 selector, bytes memory arguments) private {
        _changes.push(Change(uint64(block.number), selector, arguments));
    }

    function _active(uint256 chainId) private view returns (Rollup storage rollup_) {
        rollup_ = _rollups[chainId];
        require(rollup_.active, NotActive(chainId));
    }

    function _requireKeys(address sequencer, address coordinator) private pure {
        require(sequencer != address(0), MissingField("sequencer"));
        require(coordinator != address(0), MissingField("coordinator"));
    }
}
