// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {IERC7786GatewaySource, IERC7786Recipient} from "@openzeppelin/contracts/interfaces/draft-IERC7786.sol";
import {InteroperableAddress} from "@openzeppelin/contracts/utils/draft-InteroperableAddress.sol";
import {Erc7786Adapter} from "../src/calls/Erc7786Adapter.sol";
import {ICallRouter} from "../src/calls/ICallRouter.sol";
import {CHAIN_A, CHAIN_B} from "./Coordinator.sol";
import {TwoRollups} from "./TwoRollups.sol";
import {vm} from "./Vm.sol";

/// @notice Returns the payload's first four bytes.
contract Recipient is IERC7786Recipient {
    bytes32 public lastId;
    bytes public lastSender;

    function receiveMessage(bytes32 id, bytes calldata sender, bytes calldata data) external payable returns (bytes4) {
        (lastId, lastSender) = (id, sender);
        return bytes4(data);
    }
}

/// forge-config: default.isolate = true
contract Erc7786AdapterTest is TwoRollups {
    address private constant ALICE = address(0xa11ce);

    Erc7786Adapter private adapter;
    Recipient private recipient;

    function setUp() external {
        _deployRouter();
        adapter = new Erc7786Adapter(router);
        recipient = new Recipient();
    }

    function test_eachDeliveryNamesItsSenderAndHasANewId() external {
        _commit(_send(IERC7786Recipient.receiveMessage.selector), _serve(CHAIN_A, 1));
        bytes32 first = recipient.lastId();
        _commit(_send(IERC7786Recipient.receiveMessage.selector), _serve(CHAIN_A, 1));
        vm.assertNotEq(recipient.lastId(), first);
        vm.assertEq(recipient.lastSender(), InteroperableAddress.formatEvmV1(CHAIN_A, ALICE));
    }

    function test_aRecipientMustAccept() external {
        bytes memory reason = abi.encodeWithSelector(Erc7786Adapter.NotAccepted.selector, recipient);
        _abortOnB(_send(0), _serve(CHAIN_A, 1), reason);
    }

    function test_aUserCannotDeliverThroughTheAdaptersProxy() external {
        bytes memory forged = abi.encodeCall(adapter.deliver, (CHAIN_A, address(0xb0b), address(recipient), ""));
        Leg memory leg = Leg(ALICE, router.createProxy(CHAIN_B, address(adapter)), forged);
        bytes memory reason =
            abi.encodeWithSelector(Erc7786Adapter.NotTheAdapterOf.selector, CHAIN_A, router.proxyOf(CHAIN_A, ALICE));
        _abortOnB(leg, _serve(CHAIN_A, 1), reason);
    }

    function test_etherAndAttributesAreRefused() external {
        (, bytes memory reason) = address(adapter).call{value: 1}(_send(0).data);
        vm.assertEq(reason, abi.encodePacked(ICallRouter.ValueNotSupported.selector));

        vm.expectPartialRevert(IERC7786GatewaySource.UnsupportedAttribute.selector);
        adapter.sendMessage("", "", new bytes[](1));
    }

    function _send(bytes4 response) private view returns (Leg memory) {
        bytes memory to = InteroperableAddress.formatEvmV1(CHAIN_B, address(recipient));
        bytes memory data = abi.encodeCall(adapter.sendMessage, (to, abi.encodePacked(response), new bytes[](0)));
        return Leg(ALICE, address(adapter), data);
    }
}
