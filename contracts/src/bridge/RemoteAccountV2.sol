// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {ERC1155Holder} from "@openzeppelin/contracts/token/ERC1155/utils/ERC1155Holder.sol";
import {ERC721Holder} from "@openzeppelin/contracts/token/ERC721/utils/ERC721Holder.sol";
import {RemoteAccount} from "./RemoteAccount.sol";

/// @title A remote account that also accepts ERC-721 and ERC-1155 tokens.
// slither-disable-next-line locked-ether: the inherited `pay` sends ether through a library.
contract RemoteAccountV2 is RemoteAccount, ERC721Holder, ERC1155Holder {}
