// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Ownable, Ownable2Step} from "@openzeppelin/contracts/access/Ownable2Step.sol";
import {CrosschainLinked} from "@openzeppelin/contracts/crosschain/CrosschainLinked.sol";
import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC20Crosschain} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Crosschain.sol";
import {ERC20Permit} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Permit.sol";
import {InteroperableAddress} from "@openzeppelin/contracts/utils/draft-InteroperableAddress.sol";
import {SafeCast} from "@openzeppelin/contracts/utils/math/SafeCast.sol";
import {HourlyLimit} from "./HourlyLimit.sol";

/// @title A cross-chain ERC-20 token, based on OpenZeppelin's, that limits what each peer rollup may mint.
/// @notice A transfer burns on one rollup and mints on another in one xT. The owner registers the peer rollups, and no
/// other rollup can mint. A hostile peer can mint at most its limit plus what it was sent from here, and no faster than
/// its hourly limit allows.
contract CrosschainToken is ERC20Crosschain, ERC20Permit, Ownable2Step {
    using HourlyLimit for HourlyLimit.Allowance;

    /// @notice The owner has not registered this token's counterpart contract on the given rollup.
    error NoPeer(uint256 chainId);

    /// @notice The transfer would exceed the source rollup's limit on net minted tokens (received less sent).
    error MintLimitExceeded(uint256 chainId, int256 netMinted, uint256 limit);

    /// @notice The transfer exceeds what is left of the source rollup's hourly mint limit.
    error HourlyLimitExceeded(uint256 chainId, uint256 amount, uint256 available);

    /// @notice The receiver of a cross-chain transfer names a chain, but its account address is missing or zero.
    error InvalidReceiver(bytes receiver);

    event PeerSet(uint256 indexed chainId, address token, uint256 mintLimit, uint256 hourlyLimit);

    /// @notice The ERC-7786 gateway that carries this token's cross-chain transfers.
    address public immutable adapter;

    /// @notice The most that a peer rollup may mint here beyond what was sent to it, in the token's smallest unit.
    mapping(uint256 chainId => uint256) public mintLimit;

    /// @notice The tokens received from a peer rollup, minus those sent to it.
    mapping(uint256 chainId => int256) public netMinted;

    mapping(uint256 chainId => HourlyLimit.Allowance) private _hourly;

    /// @notice Deploys the cross-chain token on this rollup.
    /// @param owner_ registers the token's contracts on other rollups, and receives the initial supply
    /// @param supply the initial supply on this rollup; usually zero on all rollups but one
    constructor(string memory name, string memory symbol, address adapter_, address owner_, uint256 supply)
        ERC20(name, symbol)
        ERC20Permit(name)
        CrosschainLinked(new Link[](0))
        Ownable(owner_)
    {
        // slither-disable-next-line missing-zero-check: with a zero adapter address, setting a peer token reverts.
        adapter = adapter_;
        _mint(owner_, supply);
    }

    /// @notice Sets this token's peer contract on another rollup, and the peer's mint limits. Changing the limits does
    /// not reset their usage.
    /// @param token the peer contract; the zero address stops all transfers to and from that rollup
    /// @param limit the cap on `netMinted`, the tokens received from that rollup less those sent to it
    /// @param hourlyLimit the cap on the rise of `netMinted` per hour, all of which may be used at once
    function setPeer(uint256 chainId, address token, uint256 limit, uint256 hourlyLimit) external onlyOwner {
        _setLink(adapter, InteroperableAddress.formatEvmV1(chainId, token), true);
        mintLimit[chainId] = limit;
        _hourly[chainId].setLimit(hourlyLimit);
        emit PeerSet(chainId, token, limit, hourlyLimit);
    }

    /// @notice Returns how many tokens another rollup may mint here per hour, and how much of that is left now.
    function hourlyMint(uint256 chainId) external view returns (uint256 limit, uint256 available) {
        return (_hourly[chainId].limit(), _hourly[chainId].available());
    }

    /// @dev Returns this token's contract on another chain, or empty values if the owner has removed it. A removed peer
    /// is stored as the zero address, which must not be returned: a hostile rollup could send messages from that
    /// address.
    function getLink(bytes memory chain) public view override returns (address gateway, bytes memory counterpart) {
        (gateway, counterpart) = super.getLink(chain);
        // slither-disable-next-line unused-return: a failed parse yields the zero address, which is handled below.
        (,, address token) = InteroperableAddress.tryParseEvmV1(counterpart);
        if (token == address(0)) return (address(0), "");
    }

    function _crosschainTransfer(address from, bytes memory to, uint256 amount) internal override returns (bytes32) {
        (uint256 chainId, address receiver) = InteroperableAddress.parseEvmV1(to);
        (address gateway, bytes memory peer) = getLink(InteroperableAddress.formatEvmV1(chainId));
        require(gateway != address(0), NoPeer(chainId));
        // slither-disable-next-line unused-return: the peer's chain is known.
        (, address token) = InteroperableAddress.parseEvmV1(peer);
        bool canSpend = receiver != address(0) && receiver != token && receiver != address(this) && receiver != gateway;
        require(canSpend, InvalidReceiver(to));
        netMinted[chainId] -= SafeCast.toInt256(amount);
        _hourly[chainId].giveBack(amount);
        return super._crosschainTransfer(from, InteroperableAddress.formatEvmV1(chainId, receiver), amount);
    }

    function _processMessage(address gateway, bytes32 receiveId, bytes calldata sender, bytes calldata payload)
        internal
        override
    {
        // slither-disable-next-line unused-return: the base contract has checked the sender's address.
        (uint256 chainId,) = InteroperableAddress.parseEvmV1Calldata(sender);
        (,, uint256 amount) = abi.decode(payload, (bytes, bytes, uint256));
        int256 net = netMinted[chainId] + SafeCast.toInt256(amount);
        require(net <= 0 || uint256(net) <= mintLimit[chainId], MintLimitExceeded(chainId, net, mintLimit[chainId]));
        if (!_hourly[chainId].tryTake(amount)) {
            revert HourlyLimitExceeded(chainId, amount, _hourly[chainId].available());
        }
        netMinted[chainId] = net;
        super._processMessage(gateway, receiveId, sender, payload);
    }
}
