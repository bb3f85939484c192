// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20, SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Funds} from "./Funds.sol";

/// @title The account of one address of another rollup. It holds that owner's tokens and positions, and makes its
/// calls. The token bridge clones it for each owner, and only the bridge commands it.
/// @dev The bridge holds all users' tokens, so it must never call a user-chosen contract itself. A list of calls is
/// packed, because each byte of a message costs about 300 gas:
///
///     target (20 bytes), token (20), amountAt (2), mode (1), length of data (2), amount (32, only in mode 2), data
///
/// Mode 0 offers nothing, mode 1 all that the list has gained of the token, and mode 2 the given amount.
contract RemoteAccount {
    using Funds for address;

    error NotTheBridge(address caller);

    uint256 private constant HEAD = 45;
    bytes1 private constant GAINED = 0x01;
    bytes1 private constant EXACT = 0x02;

    address private immutable _bridge = msg.sender;

    modifier onlyBridge() {
        require(msg.sender == _bridge, NotTheBridge(msg.sender));
        _;
    }

    receive() external payable {}

    /// @notice Makes a list of calls, and returns the last one's result.
    /// @param input the token that the bridge has just delivered, which counts as gained
    /// @param older the balance of `input` before that delivery
    // slither-disable-next-line reentrancy-balance: the bridge lets only one list use an account at a time.
    function run(address input, uint256 older, bytes calldata calls) external onlyBridge returns (bytes memory result) {
        // Note all balances first. Only what the list adds to them is offered, so that neither the owner's savings nor
        // a stranger's donation can affect the outcome.
        uint256[] memory before = new uint256[](calls.length / HEAD);
        uint256 index = 0;
        for (bytes calldata rest = calls; rest.length > 0; rest = rest[_size(rest):]) {
            address token = _token(rest);
            if (rest[42] == GAINED) before[index] = token == input ? older : _held(token);
            index++;
        }
        index = 0;
        for (bytes calldata rest = calls; rest.length > 0; rest = rest[_size(rest):]) {
            result = _call(rest, before[index++]);
        }
    }

    function pay(address token, address to, uint256 amount) external onlyBridge {
        token.pay(to, amount);
    }

    /// @dev Makes the first call of a list. Offers ether as its value, and a token by an allowance for this call.
    function _call(bytes calldata call, uint256 before) private returns (bytes memory result) {
        (address target, address token) = (address(bytes20(call)), _token(call));
        uint256 amount = call[42] == EXACT
            ? uint256(bytes32(call[HEAD:]))
            : call[42] == GAINED ? Math.saturatingSub(_held(token), before) : 0;
        bytes memory data = call[_dataStart(call):_size(call)];
        uint256 amountAt = uint16(bytes2(call[40:]));
        // The sending bridge has checked the offset, but its rollup may be hostile.
        if (amountAt > 0 && amountAt + 32 <= data.length) {
            assembly ("memory-safe") {
                mstore(add(add(data, 32), amountAt), amount)
            }
        }
        if (token == Funds.ETHER || amount == 0) return Address.functionCallWithValue(target, data, amount);
        SafeERC20.forceApprove(IERC20(token), target, amount);
        result = Address.functionCall(target, data);
        if (IERC20(token).allowance(address(this), target) > 0) SafeERC20.forceApprove(IERC20(token), target, 0);
    }

    /// @dev Returns zero for a token without code, which an earlier call of the list may still create.
    function _held(address token) private view returns (uint256) {
        return token != Funds.ETHER && token.code.length == 0 ? 0 : token.heldBy(address(this));
    }

    function _token(bytes calldata call) private pure returns (address) {
        return address(bytes20(call[20:]));
    }

    // slither-disable-next-line dead-code: Slither misses calls inside the bounds of a slice.
    function _dataStart(bytes calldata call) private pure returns (uint256) {
        return call[42] == EXACT ? HEAD + 32 : HEAD;
    }

    // slither-disable-next-line dead-code: Slither misses calls inside the bounds of a slice.
    function _size(bytes calldata call) private pure returns (uint256) {
        return _dataStart(call) + uint16(bytes2(call[43:HEAD]));
    }
}
