package network.superblock.market;

import network.superblock.api.order.SignedOrder;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.Permit2;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;

/**
 * Signs the EIP-712 messages of a wallet. It hashes them itself, because web3j's encoder would take
 * processor time from the network that is measured.
 */
public final class Permits {

  private static final long DEADLINE = Integer.MAX_VALUE;
  private static final String PERMISSIONS = "TokenPermissions(address token,uint256 amount)";
  private static final String ORDER =
      "Order(address user,address app,bytes data,address receiver,uint256 receiveChainId,"
          + "address receiveToken,uint256 receiveAtLeast,address relayer,uint256 fee,bool feeFromProceeds)";
  private static final String TRANSFER =
      "PermitWitnessTransferFrom(TokenPermissions permitted,address spender,uint256 nonce,"
          + "uint256 deadline,Order witness)";

  private Permits() {}

  /**
   * Returns the calldata of an ERC-2612 permit. Anybody may send it, but it must be the owner's
   * first permit for that token.
   *
   * @param name the name of the token's EIP-712 domain
   */
  public static Bytes approval(
      SigningKey owner, ChainId chain, Address token, String name, Address spender, long amount) {
    var domain =
        struct(
            "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)",
            Words.hash(name),
            Words.hash("1"),
            chain,
            token);
    var permit =
        struct(
            "Permit(address owner,address spender,uint256 value,uint256 nonce,uint256 deadline)",
            owner.address(),
            spender,
            amount,
            0L,
            DEADLINE);
    var signature = sign(owner, domain, permit);
    long v = signature.get(2 * AbiWord.SIZE);
    return Words.call(
            "permit(address,address,uint256,uint256,uint8,bytes32,bytes32)",
            owner.address(),
            spender,
            amount,
            DEADLINE,
            v)
        .concat(signature.slice(0, 2 * AbiWord.SIZE));
  }

  /**
   * Signs an order of a user who has already approved Permit2.
   *
   * @param orders the address of the network's contract {@code Orders}
   */
  public static SignedOrder order(
      SigningKey user,
      ChainId chain,
      Address orders,
      Permit2.Permit permit,
      OrdersContract.Order order) {
    var domain =
        struct(
            "EIP712Domain(string name,uint256 chainId,address verifyingContract)",
            Words.hash("Permit2"),
            chain,
            Permit2.ADDRESS);
    var witness =
        struct(
            ORDER,
            user.address(),
            order.app(),
            Keccak256.hash(order.data()),
            order.receiver(),
            order.receiveChainId(),
            order.receiveToken(),
            order.receiveAtLeast(),
            order.relayer(),
            order.fee(),
            order.paysFromProceeds() ? 1L : 0L);
    var permitted = struct(PERMISSIONS, permit.permitted().token(), permit.permitted().amount());
    var transfer =
        struct(
            TRANSFER + ORDER + PERMISSIONS,
            permitted,
            orders,
            permit.nonce(),
            permit.deadline(),
            witness);
    return new SignedOrder(
        chain, user.address(), permit, order, sign(user, domain, transfer), null, orders);
  }

  /** Signs an EIP-712 message as r, s and v, unpacking v from the top bit of s (EIP-2098). */
  private static Bytes sign(SigningKey key, Hash32 domain, Hash32 message) {
    var content = Bytes.fromHex("0x1901").concat(Words.of(domain, message));
    var rs = key.signHashOf(content).bytes().toArray();
    var v = (byte) (rs[AbiWord.SIZE] < 0 ? 28 : 27);
    rs[AbiWord.SIZE] &= 0x7f;
    return Bytes.of(rs).concat(Bytes.of(v));
  }

  private static Hash32 struct(String type, Object... fields) {
    return Keccak256.hash(Words.hash(type).bytes().concat(Words.of(fields)));
  }
}
