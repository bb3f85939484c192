// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

/// @title Stores the current xT's incoming messages for the mailbox, and cached view results for the router.
/// @notice Unlike with Solidity's `bytes`, the gas cost of a write does not depend on what was stored before, so no xT
/// can make the next one more expensive.
/// @dev The messages are packed as `key (its first 24 bytes), length (2 bytes), data`, one after the other. Up to
/// `SLOT_BYTES` bytes go into storage slots that every xT reuses. Larger data is deployed as the code of a new
/// contract, which costs about as much per byte. The Java class `CoordinatorCost` predicts this library's gas use, so
/// change both together.
library Inbox {
    uint256 internal constant SLOTS = 32;

    /// @dev How many bytes of messages fit into the storage slots. Each slot holds 31 bytes of data. Its last byte
    /// changes on every write, so that the SSTORE costs the same even if the data is unchanged.
    uint256 private constant SLOT_BYTES = SLOTS * 31;

    /// @dev The most message bytes that can be stored as contract code: EIP-170's limit, less a leading STOP opcode.
    uint256 internal constant MAX_BYTES = 24_576 - 1;

    uint256 internal constant ENTRY_HEAD = 26;

    /// @notice Deploying the contract that stores large messages failed.
    error NotStored();

    /// @dev Fills the message storage with non-zero values at deployment, so that no xT pays for a slot's first write.
    function initialize(bytes32[SLOTS] storage slots) internal {
        for (uint256 i = 0; i < SLOTS; i++) slots[i] = overwrite(0, 0);
    }

    /// @dev Returns the value to write to a storage slot that holds `old`: 31 bytes of `word`, and a last byte that
    /// alternates between 1 and 2. It is never zero or unchanged, so the SSTORE always costs the same (EIP-2200).
    function overwrite(bytes32 old, bytes32 word) private pure returns (bytes32) {
        return ((word >> 8) << 8) | bytes32(1 << (uint256(old) & 1));
    }

    /// @dev Allocates a memory buffer of `size` bytes plus a spare word, because whole-word writes may overrun its end.
    function allocate(uint256 size) internal pure returns (bytes memory packed) {
        packed = new bytes(size + 32);
        assembly ("memory-safe") {
            mstore(packed, size)
        }
    }

    /// @dev Writes a mailbox message into a buffer at `offset`, and returns the next free offset.
    function put(bytes memory packed, uint256 offset, bytes32 key, bytes calldata data)
        internal
        pure
        returns (uint256)
    {
        assembly ("memory-safe") {
            let entry := add(add(packed, 32), offset)
            mstore(entry, key)
            mstore(add(entry, 24), shl(240, data.length))
            calldatacopy(add(entry, ENTRY_HEAD), data.offset, data.length)
        }
        return offset + ENTRY_HEAD + data.length;
    }

    /// @dev Returns a copy of a buffer of packed messages, with one more message appended.
    function append(bytes memory packed, bytes32 key, bytes memory data) internal pure returns (bytes memory) {
        return abi.encodePacked(packed, bytes24(key), uint16(data.length), data);
    }

    /// @dev Finds the first mailbox message with this key in a packed buffer, and returns its data.
    function find(bytes memory packed, bytes32 key) internal pure returns (bool found, bytes memory data) {
        uint256 offset = 0;
        while (offset < packed.length) {
            bytes32 head = _wordAt(packed, offset);
            uint256 length = uint16(uint256(head) >> 48);
            if (bytes24(head) == bytes24(key)) {
                data = new bytes(length);
                assembly ("memory-safe") {
                    mcopy(add(data, 32), add(add(packed, 32), add(offset, ENTRY_HEAD)), length)
                }
                return (true, data);
            }
            offset += ENTRY_HEAD + length;
        }
    }

    function store(bytes32[SLOTS] storage slots, bytes memory packed) internal {
        if (packed.length > SLOT_BYTES) {
            slots[0] = overwrite(slots[0], bytes20(_deploy(packed)));
            return;
        }
        unchecked {
            for (uint256 i = 0; i * 31 < packed.length; i++) {
                slots[i] = overwrite(slots[i], _wordAt(packed, i * 31));
            }
        }
    }

    /// @dev Loads the stored mailbox messages into memory.
    /// @param size their length in bytes when they were stored
    function load(bytes32[SLOTS] storage slots, uint256 size) internal view returns (bytes memory packed) {
        packed = allocate(size);
        if (size > SLOT_BYTES) {
            address holder = address(bytes20(slots[0]));
            assembly ("memory-safe") {
                extcodecopy(holder, add(packed, 32), 1, size)
            }
            return packed;
        }
        assembly ("memory-safe") {
            for { let i := 0 } lt(mul(i, 31), size) { i := add(i, 1) } {
                mstore(add(add(packed, 32), mul(i, 31)), sload(add(slots.slot, i)))
            }
        }
    }

    function _deploy(bytes memory packed) private returns (address holder) {
        // This init code deploys a contract whose code is STOP followed by the messages:
        // PUSH2 size, DUP1, PUSH1 10, PUSH0, CODECOPY, PUSH0, RETURN.
        bytes memory creation = abi.encodePacked(hex"61", uint16(packed.length + 1), hex"80600a5f395ff3_00", packed);
        assembly ("memory-safe") {
            holder := create(0, add(creation, 32), mload(creation))
        }
        require(holder != address(0), NotStored());
    }

    function _wordAt(bytes memory packed, uint256 offset) private pure returns (bytes32 word) {
        assembly ("memory-safe") {
            word := mload(add(add(packed, 32), offset))
        }
    }
}
