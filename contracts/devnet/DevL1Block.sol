// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

/// @title Stands in for the OP Stack's L1Block predeploy on a test rollup.
/// @notice The execution client reads the L1 data fee's inputs from storage, so the slots are the real contract's.
contract DevL1Block {
  address private constant DEPOSITOR = 0xDeaDDEaDDeAdDeAdDEAdDEaddeAddEAdDEAd0001;

  uint64 public number;
  uint64 public timestamp;
  uint256 public basefee;
  bytes32 public hash;
  uint64 public sequenceNumber;
  uint32 public blobBaseFeeScalar;
  uint32 public baseFeeScalar;
  bytes32 public batcherHash;
  uint256[2] private beforeEcotone;
  uint256 public blobBaseFee;
  uint64 public operatorFeeConstant;
  uint32 public operatorFeeScalar;
  uint16 public daFootprintGasScalar;

  /// @notice Takes the packed L1 attributes of Isthmus or Jovian, the first transaction of each block.
  fallback() external {
    require(msg.sender == DEPOSITOR);
    baseFeeScalar = uint32(bytes4(msg.data[4:8]));
    blobBaseFeeScalar = uint32(bytes4(msg.data[8:12]));
    sequenceNumber = uint64(bytes8(msg.data[12:20]));
    timestamp = uint64(bytes8(msg.data[20:28]));
    number = uint64(bytes8(msg.data[28:36]));
    basefee = uint256(bytes32(msg.data[36:68]));
    blobBaseFee = uint256(bytes32(msg.data[68:100]));
    hash = bytes32(msg.data[100:132]);
    batcherHash = bytes32(msg.data[132:164]);
    operatorFeeScalar = uint32(bytes4(msg.data[164:168]));
    operatorFeeConstant = uint64(bytes8(msg.data[168:176]));
    // Before Jovian this slice is empty, which gives zero.
    daFootprintGasScalar = uint16(bytes2(msg.data[176:]));
  }
}
