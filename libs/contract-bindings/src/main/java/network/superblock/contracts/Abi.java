package network.superblock.contracts;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.superblock.Publication;
import network.superblock.protocol.superblock.SuperblockHeader;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Bool;
import org.web3j.abi.datatypes.DynamicArray;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.DynamicStruct;
import org.web3j.abi.datatypes.StaticStruct;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.abi.datatypes.generated.Bytes32;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.crypto.ContractUtils;

/** ABI-encodes the protocol's values with web3j, whose API uses raw generic types. */
@SuppressWarnings({"rawtypes", "unchecked"})
final class Abi {

  static final int SELECTOR_SIZE = 4;

  private Abi() {}

  static Bytes encode(Object... values) {
    return Bytes.fromHex(FunctionEncoder.encodeConstructor(typed(values)));
  }

  static Bytes selector(String signature) {
    return hash(signature).bytes().slice(0, SELECTOR_SIZE);
  }

  static Hash32 hash(String signature) {
    return Keccak256.hash(Bytes.of(signature.getBytes(US_ASCII)));
  }

  /** Returns the address of the contract that an account creates with a nonce. */
  static Address createAddress(Address creator, long nonce) {
    return Address.fromHex(
        ContractUtils.generateContractAddress(creator.toString(), BigInteger.valueOf(nonce)));
  }

  private static List<Type> typed(Object... values) {
    return Stream.of(values).map(Abi::typeOf).toList();
  }

  /**
   * Converts a Java value to web3j's ABI type. All static values fill one word, so the declared
   * width of the Solidity parameter does not matter.
   */
  private static Type typeOf(Object value) {
    return switch (value) {
      case Hash32 word -> new Bytes32(word.toArray());
      case Address address -> typeOf(AbiWord.of(address));
      case ChainId chain -> new Uint256(chain.value());
      case PublisherRole role -> new Uint256(role.number());
      case RollupKind kind ->
          new Uint256(
              switch (kind) {
                case STANDALONE -> 0;
                case OP_STACK -> 1;
              });
      case RegisteredRollup r ->
          new DynamicStruct(
              typed(
                  r.chain(),
                  r.kind(),
                  r.admin(),
                  r.anchor().number().value(),
                  r.anchor().hash(),
                  r.sequencer(),
                  r.coordinator(),
                  r.mailbox(),
                  r.endpoint(),
                  r.startingSlot().value(),
                  r.active()));
      case Permit2.Permit(var permitted, var nonce, var deadline) ->
          new StaticStruct(typed(permitted.token(), permitted.amount(), nonce, deadline));
      case OrdersContract.Order o ->
          new DynamicStruct(
              typed(
                  o.app(),
                  o.data(),
                  o.receiver(),
                  o.receiveChainId(),
                  o.receiveToken(),
                  o.receiveAtLeast(),
                  o.relayer(),
                  o.fee(),
                  o.paysFromProceeds()));
      case OrdersContract.OnchainOrder o ->
          new DynamicStruct(
              typed(o.token(), o.amount(), o.nonce(), o.fillDeadline(), o.refundFee(), o.order()));
      case BridgeContract.Request r ->
          new DynamicStruct(
              typed(
                  r.chain(),
                  r.token(),
                  r.amount(),
                  r.calls(),
                  r.returnHome(),
                  r.returnToken(),
                  r.minimum(),
                  r.receiver()));
      case BridgeContract.Call c ->
          new DynamicStruct(
              typed(c.target(), c.token(), c.amount(), (long) c.amountAt(), c.data()));
      case Multicall3.Call c -> new DynamicStruct(typed(c.target(), c.allowsFailure(), c.data()));
      case Multicall3.ValueCall c ->
          new DynamicStruct(typed(c.target(), c.allowsFailure(), c.wei(), c.data()));
      case Multicall3.Result r -> new DynamicStruct(typed(r.succeeded(), r.data()));
      case Long number -> new Uint256(number);
      case BigInteger number -> new Uint256(number);
      case Boolean flag -> new Bool(flag);
      case String text -> new Utf8String(text);
      case Bytes bytes -> new DynamicBytes(bytes.toArray());
      case List<?> list -> new DynamicArray(Type.class, typed(list.toArray()));
      case MailboxMessage(var h, var data) ->
          new DynamicStruct(
              typed(h.source(), h.sender(), h.receiver(), h.session(), h.label(), data));
      case SuperblockHeader(var number, var slot, var parent, var blocks, var xts) ->
          new StaticStruct(typed(number.value(), slot.value(), parent, blocks, xts));
      case Publication(var header, var heads) -> new DynamicStruct(typed(header, heads));
      case Publication.SignedHead(var chain, var block, var head) -> {
        // Encode a missing sequencer signature as zeros, which the settlement contract rejects.
        var signature = Arrays.copyOf(head.signature().toArray(), 2 * AbiWord.SIZE);
        yield new StaticStruct(
            typed(
                chain,
                block.number().value(),
                block.hash(),
                head.mailboxRoots(),
                head.rewinds(),
                Hash32.of(Arrays.copyOf(signature, AbiWord.SIZE)),
                Hash32.of(Arrays.copyOfRange(signature, AbiWord.SIZE, signature.length))));
      }
      default -> throw new IllegalArgumentException("no ABI type for " + value.getClass());
    };
  }
}
