// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.13;

/// @dev The test kit declares its own cheatcodes, so it works with any version of forge-std, or with none.
interface Cheatcodes {
    function activeFork() external view returns (uint256);
    function allowCheatcodes(address account) external;
    function createSelectFork(string calldata url) external returns (uint256);
    function envOr(string calldata name, string calldata otherwise) external view returns (string memory);
    function etch(address target, bytes calldata code) external;
    function getChainId() external view returns (uint256);
    function makePersistent(address one, address other) external;
    function mockCall(address target, bytes calldata input, bytes calldata output) external;
    function prank(address sender, address origin) external;
    function revertToState(uint256 snapshot) external returns (bool);
    function selectFork(uint256 fork) external;
    function snapshotState() external returns (uint256);
}

Cheatcodes constant cheats = Cheatcodes(address(uint160(uint256(keccak256("hevm cheat code")))));
