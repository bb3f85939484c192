// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.37;

import {Bridge} from "../bench/Bridge.sol";
import {DemoToken} from "../bench/DemoToken.sol";
import {IMailbox} from "../src/mailbox/IMailbox.sol";
import {Mailbox} from "../src/mailbox/Mailbox.sol";
import {CHAIN_A, CHAIN_B, Coordinator, activeMailbox} from "./Coordinator.sol";
import {InvariantTest, vm} from "./Vm.sol";

uint256 constant BALANCE = 1_000;

function user(uint256 number) pure returns (address) {
    return address(uint160(0x1000 + number % 3));
}

/// @notice Two rollups with a bridge at one address. It swaps that address's code to go from one to the other.
contract TwoRollups {
    using Coordinator for Mailbox;

    Bridge public constant BRIDGE = Bridge(address(0xb1));

    mapping(uint256 chain => Mailbox) public mailboxOn;
    mapping(uint256 chain => DemoToken) public tokenOn;
    mapping(uint256 chain => Bridge) private codeOn;

    constructor() {
        address[] memory holders = new address[](3);
        for (uint256 i = 0; i < holders.length; i++) holders[i] = user(i);
        uint256[2] memory chains = [CHAIN_A, CHAIN_B];
        for (uint256 i = 0; i < chains.length; i++) {
            Mailbox mailbox = activeMailbox();
            mailboxOn[chains[i]] = mailbox;
            // The constructor must run at the shared address, because the token remembers its creator.
            bytes memory arguments = abi.encode(mailbox, holders, BALANCE);
            vm.etch(address(BRIDGE), bytes.concat(type(Bridge).creationCode, arguments));
            (, bytes memory code) = address(BRIDGE).call("");
            codeOn[chains[i]] = Bridge(address(uint160(chains[i])));
            vm.etch(address(codeOn[chains[i]]), code);
            tokenOn[chains[i]] = codeOn[chains[i]].token();
        }
    }

    /// @notice Runs an xT as the network does: it commits only if both legs succeed and the roots agree.
    /// @param claimed the amount in the messages, which a hostile builder may choose
    /// @param mints how often the receiving leg calls the bridge
    function run(uint256 source, address from, address to, uint256 amount, uint256 claimed, uint256 mints) external {
        uint256 destination = CHAIN_A + CHAIN_B - source;
        bytes memory transfer = abi.encode(from, to, claimed);

        enter(source).open(Mailbox.Message(destination, address(BRIDGE), address(BRIDGE), 1, "ACK", transfer));
        vm.prank(from);
        BRIDGE.send(destination, to, amount, 1);

        enter(destination).open(Mailbox.Message(source, address(BRIDGE), address(BRIDGE), 1, "TRANSFER", transfer));
        for (uint256 i = 0; i < mints; i++) BRIDGE.receiveTokens(source, 1);

        require(mailboxOn[source].outboxRoot(destination) == mailboxOn[destination].inboxRoot(source), "digests");
        require(mailboxOn[destination].outboxRoot(source) == mailboxOn[source].inboxRoot(destination), "digests");
    }

    function enter(uint256 chain) public returns (Mailbox) {
        vm.chainId(chain);
        vm.etch(address(BRIDGE), address(codeOn[chain]).code);
        return mailboxOn[chain];
    }
}

/// @notice Sends honest and hostile xTs. Exactly the honest ones must commit.
contract BridgeUsers {
    TwoRollups public immutable rollups = new TwoRollups();

    function transfer(bool fromA, uint8 from, uint8 to, uint16 amount) external {
        _try(fromA, from, to, amount % (2 * BALANCE), amount % (2 * BALANCE), 1);
    }

    function cheat(bool fromA, uint8 from, uint8 amount, uint8 more, uint8 mints) external {
        _try(fromA, from, from, amount, uint256(amount) + more % 2, mints % 4);
    }

    function _try(bool fromA, uint256 from, uint256 to, uint256 amount, uint256 claimed, uint256 mints) private {
        uint256 source = fromA ? CHAIN_A : CHAIN_B;
        bool isHonest = mints == 1 && claimed == amount && rollups.tokenOn(source).balanceOf(user(from)) >= amount;
        (bool commits,) = address(rollups).call(
            abi.encodeCall(TwoRollups.run, (source, user(from), user(to), amount, claimed, mints))
        );
        vm.assertEq(commits, isHonest);
    }
}

contract BridgeTest is InvariantTest {
    using Coordinator for Mailbox;

    TwoRollups private rollups;

    function setUp() external {
        BridgeUsers users = new BridgeUsers();
        rollups = users.rollups();
        target = address(users);
    }

    function invariant_TheTwoSuppliesKeepTheirSum() external view {
        vm.assertEq(rollups.tokenOn(CHAIN_A).totalSupply() + rollups.tokenOn(CHAIN_B).totalSupply(), 6 * BALANCE);
    }

    function testFuzz_ATransferMovesExactlyItsAmount(uint256 amount, address to) external {
        vm.assume(to != address(0));
        amount %= BALANCE + 1;
        uint256 before = rollups.tokenOn(CHAIN_B).balanceOf(to);

        rollups.run(CHAIN_A, user(0), to, amount, amount, 1);

        vm.assertEq(rollups.tokenOn(CHAIN_A).balanceOf(user(0)), BALANCE - amount);
        vm.assertEq(rollups.tokenOn(CHAIN_B).balanceOf(to), before + amount);
    }

    function testFuzz_OneBurnCannotMintTwice(uint8 amount, uint8 more) external {
        vm.expectPartialRevert(IMailbox.MessageAlreadyRead.selector);
        rollups.run(CHAIN_A, user(0), user(0), amount, amount, 2 + uint256(more));
    }

    function testFuzz_NoOtherContractCanAskForAMint(address stranger) external {
        Bridge bridge = rollups.BRIDGE();
        DemoToken token = rollups.tokenOn(CHAIN_B);
        vm.assume(stranger != address(bridge));
        bytes memory transfer = abi.encode(stranger, user(0), 1);
        rollups.enter(CHAIN_B).open(Mailbox.Message(CHAIN_A, stranger, address(bridge), 1, "TRANSFER", transfer));

        vm.expectPartialRevert(IMailbox.MessageNotFound.selector);
        bridge.receiveTokens(CHAIN_A, 1);

        vm.expectPartialRevert(DemoToken.NotBridge.selector);
        vm.prank(stranger);
        token.mint(user(0), 1);
    }
}
