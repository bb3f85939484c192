// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC7674} from "@openzeppelin/contracts/interfaces/draft-IERC7674.sol";
import {ERC1155Holder} from "@openzeppelin/contracts/token/ERC1155/utils/ERC1155Holder.sol";
import {IERC20, SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ERC721Holder} from "@openzeppelin/contracts/token/ERC721/utils/ERC721Holder.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Funds} from "./Funds.sol";

/// @title The account of one address of another rollup. It holds that owner's tokens, NFTs and positions, and makes its
/// calls. The token bridge clones it for each owner, and only the bridge commands it.
/// @dev The bridge holds all users' tokens, so it must never call a user-chosen contract itself. A list of calls is
/// packed, because each byte of a message costs about 300 gas:
///
///     target (20 bytes), token (20), amountAt (2), mode (1), length of data (2), amount (32, only in mode 2), data
///
/// Mode 0 offers nothing, mode 1 all that the list has gained of the token, and mode 2 the given amount.
contract RemoteAccountV2 is ERC721Holder, ERC1155Holder {
    using Funds for address;

    error NotTheBridge(address caller);

    uint256 private constant HEAD = 45;
    uint8 private constant GAINED = 1;
    uint8 private constant EXACT = 2;

    address private immutable _bridge = msg.sender;
    bytes32 private immutable _wrapperHash;

    modifier onlyBridge() {
        require(msg.sender == _bridge, NotTheBridge(msg.sender));
        _;
    }

    /// @param wrapperHash the code hash of the bridge's wrapped tokens
    constructor(bytes32 wrapperHash) {
        _wrapperHash = wrapperHash;
    }

    receive() external payable {}

    /// @notice Makes a list of calls, and returns the last one's result.
    /// @param input the token that the bridge has just delivered, which counts as gained
    /// @param older the balance of `input` before that delivery
    function run(address input, uint256 older, bytes calldata calls) external onlyBridge returns (bytes memory result) {
        // Note all balances first. Only what the list adds to them is offered, so that neither the owner's savings nor
        // a stranger's donation can affect the outcome.
        uint256[] memory before = new uint256[](calls.length / HEAD);
        bytes calldata rest = calls;
        for (uint256 i = 0; rest.length > 0; i++) {
            (address token,, uint8 mode, uint256 size) = _head(rest);
            if (mode == GAINED) before[i] = token == input ? older : _held(token);
            rest = rest[size:];
        }
        rest = calls;
        for (uint256 i = 0; rest.length > 0; i++) (result, rest) = _callFirst(rest, before[i]);
    }

    function pay(address token, address to, uint256 amount) external onlyBridge {
        token.pay(to, amount);
    }

    /// @dev Makes the first call of a list, and returns its result and the rest of the list.
    function _callFirst(bytes calldata calls, uint256 before) private returns (bytes memory, bytes calldata) {
        (address token, uint256 amountAt, uint8 mode, uint256 size) = _head(calls);
        uint256 amount = mode == GAINED ? Math.saturatingSub(_held(token), before) : 0;
        if (mode == EXACT) amount = uint256(bytes32(calls[HEAD:]));
        bytes memory data = calls[mode == EXACT ? HEAD + 32 : HEAD:size];
        // The sending bridge has checked the offset, but its rollup may be hostile.
        if (amountAt > 0 && amountAt + 32 <= data.length) {
            assembly ("memory-safe") {
                mstore(add(add(data, 32), amountAt), amount)
            }
        }
        data = _call(address(bytes20(calls)), data, token, amount);
        return (data, calls[size:]);
    }

    /// @dev Calls a contract. Offers ether as the call's value, and a token by an allowance for this call.
    // slither-disable-next-line unused-return: a wrapper's `temporaryApprove` always returns true.
    function _call(address target, bytes memory data, address token, uint256 amount)
        private
        returns (bytes memory result)
    {
        if (token == Funds.ETHER || amount == 0) return Address.functionCallWithValue(target, data, amount);
        if (token.codehash == _wrapperHash) {
            IERC7674(token).temporaryApprove(target, amount);
            result = Address.functionCall(target, data);
            IERC7674(token).temporaryApprove(target, 0);
        } else {
            SafeERC20.forceApprove(IERC20(token), target, amount);
            result = Address.functionCall(target, data);
            if (IERC20(token).allowance(address(this), target) > 0) SafeERC20.forceApprove(IERC20(token), target, 0);
        }
    }

    /// @dev Returns zero for a token without code, which an earlier call of the list may still create.
    function _held(address token) private view returns (uint256) {
        return token != Funds.ETHER && token.code.length == 0 ? 0 : token.heldBy(address(this));
    }

    /// @dev Decodes the head of a list's first call, and returns the size of that call with its head.
    function _head(bytes calldata calls) private pure returns (address token, uint16 offset, uint8 mode, uint256 size) {
        uint256 word = uint256(bytes32(calls[HEAD - 32:HEAD]));
        (token, offset, mode) = (address(uint160(word >> 40)), uint16(word >> 24), uint8(word >> 16));
        size = (mode == EXACT ? HEAD + 32 : HEAD) + uint16(word);
    }
}
