// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {ICallRouter} from "../src/calls/ICallRouter.sol";
import {IMailbox} from "../src/mailbox/IMailbox.sol";

/// @title Griefing legs for the benchmark `starvation`. Most behave well in simulation, and badly in a real block.
/// @notice Deploy it at the same address on two rollups. An xT calls the same function on both: the first rollup
/// writes, and the second reads. The legs are harmless from the block timestamp `until` on.
contract Griefer {
  uint256 private constant MODEXP = 5;
  address private constant BLAKE2F = address(9);

  IMailbox private immutable _mailbox;
  uint256 private immutable _peer;
  bool private immutable _isFirst;
  uint256 private immutable _modulusSize;
  uint256 private immutable _exponentSize;
  uint256 private _lastBlock;

  /// @dev The modulus and exponent sizes, in bytes, should maximize the time per gas of `modexp` on this client.
  constructor(IMailbox mailbox, uint256 first, uint256 second, uint256 modulusSize, uint256 exponentSize) {
    _mailbox = mailbox;
    _isFirst = block.chainid == first;
    _peer = _isFirst ? second : first;
    _modulusSize = modulusSize;
    _exponentSize = exponentSize;
  }

  /// @notice Burns `amount` gas, which earns the signer reputation.
  function earn(uint256 amount) external {
    _pass(1);
    _burnQuickly(amount);
  }

  /// @notice Burns the second leg's gas as slowly as possible, except in the queue's simulation.
  function stall(uint256 until) external {
    _pass(1);
    if (!_isFirst && !_isPlan() && block.timestamp < until) _burnSlowlyDownTo(50_000);
  }

  /// @notice Like `stall`, but called by an order. Also burns gas in simulation, to make the relayer set a high limit.
  function stallOrder(ICallRouter router, uint256 until) external {
    router.post(_peer, address(this), abi.encodeCall(this.accept, ()));
    if (block.timestamp >= until) return;
    if (_isPlan()) _burnQuickly(2_500_000);
    else _burnSlowlyDownTo(50_000);
  }

  function accept() external {}

  /// @notice Writes the hash of the peer's message, so that the queue's repeated simulation never converges.
  function neverSettle(uint256 until) external {
    if (block.timestamp >= until) return _pass(1);
    bytes32 next;
    try _mailbox.read(_peer, address(this), 0, "") returns (bytes memory last) {
      next = keccak256(last);
    } catch {}
    _mailbox.write(_peer, address(this), 0, "", abi.encode(next));
    _burnSlowlyDownTo(50_000);
  }

  /// @notice Exchanges messages. The second leg then burns `work` gas in a loop, and reverts unless it is simulated.
  function fail(uint256 messages, uint256 work) external {
    _pass(messages);
    if (_isFirst) return;
    uint256 rest = gasleft() - work;
    while (gasleft() > rest) {}
    require(_isPlan());
  }

  /// @notice Succeeds only once in a block. Except in simulation, the second leg burns `work` gas as slowly as possible.
  function oncePerBlock(uint256 work) external {
    _pass(1);
    require(block.number != _lastBlock);
    _lastBlock = block.number;
    if (!_isFirst && !_isPlan()) _burnSlowlyDownTo(gasleft() - work);
  }

  /// @notice Sells this contract's tokens in the second leg, except in simulation. The xT itself succeeds.
  /// @dev The calldata for the exchange is appended to the two arguments.
  function sell(IERC20 token, address exchange) external {
    _pass(1);
    if (_isFirst || _isPlan()) return;
    token.approve(exchange, type(uint256).max);
    (bool sold,) = exchange.call(msg.data[68:]);
    require(sold);
  }

  function _pass(uint256 messages) private {
    for (uint256 i = 0; i < messages; i++) {
      if (_isFirst) _mailbox.write(_peer, address(this), i, "", "");
      else _mailbox.read(_peer, address(this), i, "");
    }
  }

  /// @dev Detects a simulation by its state override, which gives the coordinator more ether than exists.
  function _isPlan() private view returns (bool) {
    (, bytes memory coordinator) = address(_mailbox).staticcall(abi.encodeWithSignature("coordinator()"));
    return abi.decode(coordinator, (address)).balance > 1 << 110;
  }

  /// @dev Burns gas instantly: a precompile that rejects its input consumes all the gas of the call.
  function _burnQuickly(uint256 amount) private view {
    (bool succeeded,) = BLAKE2F.staticcall{gas: amount}("");
    require(!succeeded);
  }

  function _burnSlowlyDownTo(uint256 rest) private view {
    bytes memory input = abi.encodePacked(
      abi.encode(_modulusSize, _exponentSize, _modulusSize),
      _filled(_modulusSize, 0xa7),
      _filled(_exponentSize, 0xff),
      _filled(_modulusSize, 0xf3)
    );
    while (gasleft() > rest) {
      assembly ("memory-safe") {
        pop(staticcall(gas(), MODEXP, add(input, 32), mload(input), 0, 0))
      }
    }
  }

  function _filled(uint256 size, uint256 value) private pure returns (bytes memory filled) {
    filled = new bytes(size);
    uint256 word = type(uint256).max / 0xff * value;
    assembly ("memory-safe") {
      for { let i := 0 } lt(i, size) { i := add(i, 32) } { mstore(add(add(filled, 32), i), word) }
    }
  }
}
