// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Ownable, Ownable2Step} from "@openzeppelin/contracts/access/Ownable2Step.sol";
import {ECDSA} from "@openzeppelin/contracts/utils/cryptography/ECDSA.sol";
import {Hashes} from "@openzeppelin/contracts/utils/cryptography/Hashes.sol";
import {MerkleProof} from "@openzeppelin/contracts/utils/cryptography/MerkleProof.sol";
import {MessageHashUtils} from "@openzeppelin/contracts/utils/cryptography/MessageHashUtils.sol";
import {RollupRegistry} from "./RollupRegistry.sol";

/// @title The chain of superblocks on L1.
/// @notice One publisher appends, the settlement authority rolls back, anyone verifies that an L2 block
/// belongs to a superblock. Each block must be signed by its rollup's sequencer; nothing here proves its
/// execution. See docs/spec/settlement.md, "Superblocks", "Signed heads" and "On L1".
/// The owner is the settlement authority. It names its successor, who must then accept.
contract SuperblockSettlement is Ownable2Step {
    /// @notice The fields that a superblock's hash covers, in this order.
    struct Header {
        uint64 number;
        uint64 slot;
        bytes32 parentHash;
        bytes32 blocksRoot;
        bytes32 xtsHash;
    }

    /// @notice A rollup's block, with its sequencer's EIP-712 signature of all fields except `r` and `vs`.
    /// @param mailboxRoots the keccak256 of one (chain id, inboxRoot, outboxRoot) triple per other registered rollup,
    /// by ascending chain id, omitting those with two zero roots. Zero if the sequencer could not read the roots
    /// @param rewinds the number of reorgs so far that dropped blocks already sent to the block store
    /// @param r with `vs`, the signature as in EIP-2098
    struct SignedHead {
        uint256 chainId;
        uint64 number;
        bytes32 hash;
        bytes32 mailboxRoots;
        uint64 rewinds;
        bytes32 r;
        bytes32 vs;
    }

    /// @notice A superblock to publish: its header, and the rollups' signed head blocks.
    struct Publication {
        Header header;
        SignedHead[] heads;
    }

    /// @notice The stored fields of a published superblock.
    struct Superblock {
        bytes32 hash;
        bytes32 blocksRoot;
        uint64 slot;
        uint64 publishedAt;
    }

    error NotPublisher(address caller);
    error NumberNotNext(uint64 expected, uint64 offered);
    error ParentNotHead(bytes32 expected, bytes32 offered);
    error SlotNotIncreasing(uint64 last, uint64 offered);
    error CannotRollBack(uint64 head, uint64 lastValidNumber);
    error RollBackWindowClosed(uint64 number, uint256 deadline);
    error HeadNotSigned(uint256 chainId, uint64 number);
    error BlocksRootMismatch(bytes32 ofHeads, bytes32 offered);
    error UnknownSuperblock(uint64 number);
    error MissingField(string name);

    event SuperblockPublished(
        uint64 indexed number,
        uint64 indexed slot,
        bytes32 indexed hash,
        bytes32 parentHash,
        bytes32 blocksRoot,
        bytes32 xtsHash
    );

    /// @notice A superblock settles a rollup up to this block, which the rollup's sequencer has signed. Emitted before
    /// that superblock's SuperblockPublished.
    event HeadSettled(
        uint64 indexed superblock,
        uint256 indexed chainId,
        uint64 number,
        bytes32 hash,
        bytes32 mailboxRoots,
        uint64 rewinds,
        bytes32 r,
        bytes32 vs
    );

    /// @notice A superblock did not settle a rollup's block, because the sequencer key that signed the block was
    /// retired more than KEY_GRACE ago and may have leaked.
    event HeadExpired(uint64 indexed superblock, uint256 indexed chainId, address key);

    /// @notice The superblocks above lastValidNumber, up to previousNumber, are void.
    /// @param ordinal 1 for the first rollback, so that readers can deduplicate events
    event RolledBack(
        uint64 indexed ordinal,
        uint64 indexed lastValidNumber,
        bytes32 indexed lastValidHash,
        uint64 previousNumber
    );

    event PublisherChanged(address indexed previous, address indexed current);

    /// @notice For how long after its publication a superblock can be rolled back.
    uint256 public constant ROLLBACK_WINDOW = 3 days;

    /// @notice How long L1 accepts blocks signed by a sequencer key after it was replaced, or its rollup left. It
    /// exceeds ROLLBACK_WINDOW, because old blocks are published again after a superblock rollback.
    uint256 public constant KEY_GRACE = 7 days;

    bytes32 private constant HEAD_TYPE =
        keccak256("Head(uint256 chainId,uint64 number,bytes32 hash,bytes32 mailboxRoots,uint64 rewinds)");

    /// @notice The registry that holds the sequencers' keys.
    RollupRegistry public immutable registry;

    /// @notice The EIP-712 domain in which sequencers sign blocks: name "Superblock", version "1", and the keccak256 of
    /// the network's id as salt. It omits L1's chain id and this address, so that a sequencer can sign without them.
    bytes32 public immutable domainSeparator;

    /// @notice The only account that may publish superblocks.
    address public publisher;

    uint64 private _headNumber;

    /// @notice The highest slot ever published. A rollback does not lower it: slots only increase.
    uint64 public lastSlot;

    /// @notice How often the chain of superblocks was rolled back.
    uint64 public rollBackCount;

    /// @dev The published superblocks. Entries above the latest valid number were rolled back, and are ignored.
    mapping(uint64 number => Superblock) private _superblocks;

    mapping(bytes32 superblockHash => mapping(uint256 chainId => bool)) private _expired;

    constructor(
        address initialPublisher,
        address authority,
        bytes32 genesisHash,
        RollupRegistry rollupRegistry,
        string memory networkId
    ) Ownable(authority) {
        require(genesisHash != bytes32(0), MissingField("genesisHash"));
        require(address(rollupRegistry) != address(0), MissingField("registry"));
        require(bytes(networkId).length != 0, MissingField("networkId"));
        registry = rollupRegistry;
        domainSeparator = keccak256(
            abi.encode(
                keccak256("EIP712Domain(string name,string version,bytes32 salt)"),
                keccak256("Superblock"),
                keccak256("1"),
                keccak256(bytes(networkId))
            )
        );
        _setPublisher(initialPublisher);
        _superblocks[0].hash = genesisHash;
    }

    /// @notice Appends several superblocks in order, all or none.
    function publishAll(Publication[] calldata publications) external {
        for (uint256 i = 0; i < publications.length; i++) {
            publish(publications[i].header, publications[i].heads);
        }
    }

    /// @notice Appends a superblock to the chain of superblocks on L1.
    /// @param heads the rollups' signed head blocks, the Merkle leaves of `blocksRoot`, by ascending leaf hash. The
    /// caller sorts them, because rollups could choose their hashes to make a sort here expensive
    function publish(Header calldata header, SignedHead[] calldata heads) public {
        require(msg.sender == publisher, NotPublisher(msg.sender));
        uint64 next = _headNumber + 1;
        require(header.number == next, NumberNotNext(next, header.number));
        bytes32 parent = _superblocks[_headNumber].hash;
        // slither-disable-next-line incorrect-equality: the comparison is of hashes, not of balances.
        require(header.parentHash == parent, ParentNotHead(parent, header.parentHash));
        require(header.slot > lastSlot, SlotNotIncreasing(lastSlot, header.slot));
        bytes32 root = _blocksRoot(heads);
        require(root == header.blocksRoot, BlocksRootMismatch(root, header.blocksRoot));

        bytes32 hash = superblockHash(header);
        for (uint256 i = 0; i < heads.length; i++) _settle(next, hash, heads[i]);
        _superblocks[next] = Superblock(hash, root, header.slot, uint64(block.timestamp));
        _headNumber = next;
        lastSlot = header.slot;
        emit SuperblockPublished(
            next, header.slot, hash, header.parentHash, header.blocksRoot, header.xtsHash
        );
    }

    /// @notice Rolls back all superblocks after `lastValidNumber`, which must have been published within
    /// ROLLBACK_WINDOW. As a special case, the owner may pass the latest superblock's number once its window has
    /// closed. That removes nothing on L1, but the event tells a halted network to discard its unpublished superblocks.
    function rollBack(uint64 lastValidNumber) external onlyOwner {
        uint64 previous = _headNumber;
        if (lastValidNumber < previous) {
            uint256 deadline = rollBackDeadline(lastValidNumber + 1);
            require(block.timestamp <= deadline, RollBackWindowClosed(lastValidNumber + 1, deadline));
        } else {
            bool isOldHead = lastValidNumber == previous && block.timestamp > rollBackDeadline(previous);
            require(isOldHead, CannotRollBack(previous, lastValidNumber));
        }
        _headNumber = lastValidNumber;
        rollBackCount++;
        emit RolledBack(
            rollBackCount, lastValidNumber, _superblocks[lastValidNumber].hash, previous
        );
    }

    function setPublisher(address next) external onlyOwner {
        _setPublisher(next);
    }

    /// @notice The highest superblock that is not rolled back; number 0 is genesis, in slot 0.
    function head() external view returns (uint64 number, bytes32 hash, uint64 slot) {
        number = _headNumber;
        hash = _superblocks[number].hash;
        slot = _superblocks[number].slot;
    }

    /// @notice Returns a superblock that is not rolled back, or reverts with UnknownSuperblock.
    function superblock(uint64 number)
        external
        view
        returns (bytes32 hash, bytes32 blocksRoot, uint64 slot)
    {
        require(number <= _headNumber, UnknownSuperblock(number));
        Superblock storage found = _superblocks[number];
        return (found.hash, found.blocksRoot, found.slot);
    }

    /// @notice Returns the Unix time until which a superblock can be rolled back. Reverts if it is unknown.
    function rollBackDeadline(uint64 number) public view returns (uint256) {
        require(number <= _headNumber, UnknownSuperblock(number));
        return _superblocks[number].publishedAt + ROLLBACK_WINDOW;
    }

    /// @notice Whether the superblock holds this L2 block; false when it is unknown or rolled back, or the sequencer
    /// key that signed the block had expired.
    /// @param proof siblings from the leaf to the root, as of OpenZeppelin's standard Merkle tree over (uint256
    /// chainId, uint256 blockNumber, bytes32 blockHash)
    function verifyL2Block(
        uint64 number,
        uint256 chainId,
        uint256 blockNumber,
        bytes32 blockHash,
        bytes32[] calldata proof
    ) external view returns (bool) {
        if (number == 0 || number > _headNumber) return false;
        Superblock storage found = _superblocks[number];
        if (_expired[found.hash][chainId]) return false;
        return MerkleProof.verifyCalldata(proof, found.blocksRoot, _leaf(chainId, blockNumber, blockHash));
    }

    /// @notice Recovers the signer of a rollup's block, or zero if the signature is malformed. Anybody can use it to
    /// prove that a sequencer signed two different blocks for the same chain, height and rewind count.
    function signerOf(SignedHead calldata signed) public view returns (address signer) {
        bytes32 content = keccak256(
            abi.encode(HEAD_TYPE, signed.chainId, signed.number, signed.hash, signed.mailboxRoots, signed.rewinds)
        );
        // slither-disable-next-line unused-return: a malformed signature is meant to yield the zero address.
        (signer,,) = ECDSA.tryRecover(MessageHashUtils.toTypedDataHash(domainSeparator, content), signed.r, signed.vs);
    }

    function superblockHash(Header calldata header) public pure returns (bytes32) {
        return keccak256(
            abi.encode(
                header.number, header.slot, header.parentHash, header.blocksRoot, header.xtsHash
            )
        );
    }

    /// @dev Settles a rollup up to its signed block. Reverts if the signer was never the rollup's sequencer. An expired
    /// key only skips this rollup, so that one rollup's key rotation cannot make the whole superblock revert.
    function _settle(uint64 number, bytes32 hash, SignedHead calldata signed) private {
        address signer = signerOf(signed);
        uint256 until = registry.sequencerUntil(signed.chainId, signer);
        require(until != 0, HeadNotSigned(signed.chainId, signed.number));
        if (until < block.timestamp && block.timestamp - until > KEY_GRACE) {
            _expired[hash][signed.chainId] = true;
            emit HeadExpired(number, signed.chainId, signer);
        } else {
            _emitSettled(number, signed);
        }
    }

    function _emitSettled(uint64 number, SignedHead memory signed) private {
        emit HeadSettled(
            number, signed.chainId, signed.number, signed.hash, signed.mailboxRoots, signed.rewinds, signed.r, signed.vs
        );
    }

    /// @dev Computes the root of OpenZeppelin's standard Merkle tree: a heap array with the leaves reversed at its end.
    function _blocksRoot(SignedHead[] calldata heads) private pure returns (bytes32) {
        require(heads.length != 0, MissingField("heads"));
        bytes32[] memory nodes = new bytes32[](2 * heads.length - 1);
        for (uint256 i = 0; i < heads.length; i++) {
            nodes[nodes.length - 1 - i] = _leaf(heads[i].chainId, heads[i].number, heads[i].hash);
        }
        for (uint256 i = heads.length - 1; i > 0; i--) {
            nodes[i - 1] = Hashes.commutativeKeccak256(nodes[2 * i - 1], nodes[2 * i]);
        }
        return nodes[0];
    }

    function _leaf(uint256 chainId, uint256 blockNumber, bytes32 blockHash) private pure returns (bytes32) {
        return keccak256(bytes.concat(keccak256(abi.encode(chainId, blockNumber, blockHash))));
    }

    function _setPublisher(address next) private {
        require(next != address(0), MissingField("publisher"));
        emit PublisherChanged(publisher, next);
        publisher = next;
    }
}
