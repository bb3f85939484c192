// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Permit.sol";
import {Strings} from "@openzeppelin/contracts/utils/Strings.sol";
import {ITokenBridge} from "./ITokenBridge.sol";

/// @title The implementation of all wrapped tokens of the token bridge.
/// @notice Its name and symbol end with its home, as in "Ether from rollup 77777" and "ETH.77777".
/// A token that calls itself ether gets "Token Ether from rollup 77777" and "token-ETH.77777".
/// All wrappers share the name of their EIP-712 domain, so read it with `eip712Domain` (ERC-5267).
contract WrappedToken is ERC20Permit {
    error NotTheBridge(address caller);

    address private immutable _bridge = msg.sender;
    bytes32 private _nameAtHome;
    bytes32 private _symbolAtHome;
    uint8 private _decimals;

    modifier onlyBridge() {
        require(msg.sender == _bridge, NotTheBridge(msg.sender));
        _;
    }

    constructor() ERC20("", "") ERC20Permit("Superblock wrapper") {}

    /// @notice Sets the token's metadata. The name and the symbol end at their first zero byte.
    function describe(bytes32 name_, bytes32 symbol_, uint8 decimals_) external onlyBridge {
        // slither-disable-next-line events-maths: these are display values, for which ERC-20 has no event.
        (_nameAtHome, _symbolAtHome, _decimals) = (name_, symbol_, decimals_);
    }

    function mint(address to, uint256 amount) external onlyBridge {
        _mint(to, amount);
    }

    function burn(address from, uint256 amount) external onlyBridge {
        _burn(from, amount);
    }

    function name() public view override returns (string memory) {
        return _label("Token ", _printable(_nameAtHome, " "), " from rollup ");
    }

    function symbol() public view override returns (string memory) {
        return _label("token-", _printable(_symbolAtHome, "!"), ".");
    }

    function decimals() public view override returns (uint8) {
        return _decimals;
    }

    function _label(string memory mark, bytes memory text, string memory joint) private view returns (string memory) {
        (uint64 home, address token) = ITokenBridge(_bridge).originOf(address(this));
        bytes32 word = _firstWord(text);
        bool posesAsEther = token != address(0) && (word == "eth" || word == "ether");
        return string.concat(posesAsEther ? mark : "", string(text), joint, Strings.toString(home));
    }

    /// @dev Sanitizes a token's name or symbol: bytes below `lowest` or above "~" become "?". Such bytes could hide the
    /// suffix that shows users which rollup the token comes from.
    function _printable(bytes32 given, bytes1 lowest) private pure returns (bytes memory text) {
        for (uint256 i = 0; i < 32 && given[i] != 0; i++) {
            text = bytes.concat(text, given[i] >= lowest && given[i] <= "~" ? given[i] : bytes1("?"));
        }
    }

    /// @dev Returns the first word of a token's name or symbol in lower case, to detect a token that poses as ether.
    function _firstWord(bytes memory text) private pure returns (bytes32) {
        // slither-disable-next-line uninitialized-local: the byte array is meant to start empty.
        bytes memory word;
        for (uint256 i = 0; i < text.length; i++) {
            bytes1 lower = text[i] | 0x20;
            if (lower >= "a" && lower <= "z") word = bytes.concat(word, lower);
            else if (word.length > 0) break;
        }
        return bytes32(word);
    }
}
