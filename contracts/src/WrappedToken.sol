// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Permit.sol";
import {Strings} from "@openzeppelin/contracts/utils/Strings.sol";

/// @title The code behind every wrapper of the token bridge.
/// @notice Its name and symbol end with its home, as in "Ether from rollup 77777" and "ETH.77777".
/// All wrappers share the name of their EIP-712 domain, so read it with `eip712Domain` (ERC-5267).
contract WrappedToken is ERC20Permit {
    error NotTheBridge(address caller);

    address private immutable _bridge = msg.sender;
    bytes32 private _nameAtHome;
    bytes32 private _symbolAtHome;
    uint8 private _decimals;
    uint64 private _home;

    modifier onlyBridge() {
        require(msg.sender == _bridge, NotTheBridge(msg.sender));
        _;
    }

    constructor() ERC20("", "") ERC20Permit("Superblock wrapper") {}

    /// @notice Each text ends at its first zero byte.
    function describe(uint64 home, bytes32 name_, bytes32 symbol_, uint8 decimals_) external onlyBridge {
        (_home, _nameAtHome, _symbolAtHome, _decimals) = (home, name_, symbol_, decimals_);
    }

    function mint(address to, uint256 amount) external onlyBridge {
        _mint(to, amount);
    }

    function burn(address from, uint256 amount) external onlyBridge {
        _burn(from, amount);
    }

    function name() public view override returns (string memory) {
        return _withHome(_nameAtHome, " from rollup ");
    }

    function symbol() public view override returns (string memory) {
        return _withHome(_symbolAtHome, ".");
    }

    function decimals() public view override returns (uint8) {
        return _decimals;
    }

    function _withHome(bytes32 word, string memory separator) private view returns (string memory) {
        bytes memory text;
        for (uint256 i = 0; i < 32 && word[i] != 0; i++) text = bytes.concat(text, word[i]);
        return string.concat(string(text), separator, Strings.toString(_home));
    }
}
