// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.4;

/// @dev Permit2 has this address on every chain.
address constant PERMIT2_ADDRESS = 0x000000000022D473030F116dDEE9F6B43aC78BA3;

/// @title The one function of Uniswap's Permit2 that `Orders` uses.
interface IPermit2 {
    struct TokenPermissions {
        address token;
        uint256 amount;
    }

    /// @notice A Permit2 permit for one token transfer.
    /// @param nonce any number that the owner has not used yet
    /// @param deadline in seconds since 1970
    struct PermitTransferFrom {
        TokenPermissions permitted;
        uint256 nonce;
        uint256 deadline;
    }

    struct SignatureTransferDetails {
        address to;
        uint256 requestedAmount;
    }

    error InvalidNonce();
    error InvalidSigner();
    error InvalidContractSignature();
    error SignatureExpired(uint256 signatureDeadline);

    // slither-disable-next-line naming-convention: Permit2 has chosen this name.
    function DOMAIN_SEPARATOR() external view returns (bytes32);

    function permitWitnessTransferFrom(
        PermitTransferFrom calldata permit,
        SignatureTransferDetails calldata transferDetails,
        address owner,
        bytes32 witness,
        string calldata witnessTypeString,
        bytes calldata signature
    ) external;
}
