// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

/// @title Stands in for an OP Stack rollup's portal on a test L1. Ether that it takes never comes back.
/// @notice op-node turns each of these events into a deposit, and needs nothing else from the portal.
contract DevPortal {
  event TransactionDeposited(address indexed from, address indexed to, uint256 indexed version, bytes opaqueData);

  /// @notice Mints the ether of this call on the rollup, and sends it to `to` with the given call.
  function deposit(address to, uint64 gasLimit, bytes calldata input) external payable {
    uint256 minted = msg.value;
    bool creates = false;
    emit TransactionDeposited(msg.sender, to, 0, abi.encodePacked(minted, minted, gasLimit, creates, input));
  }
}
