package network.superblock.preconfirmation.ssz;

import com.google.protobuf.ByteString;
import network.superblock.ethereum.Address;

/**
 * A preconfirmation, with the address of the contract that can slash its signer.
 *
 * @param slasherAddress the network's slashing contract
 */
public record PreconfCommitment(Preconfirmation preconfirmation, Address slasherAddress) {

  public static final int SIZE = 317;

  public ByteString encode() {
    return new SszWriter(SIZE).bytes(preconfirmation.encode()).address(slasherAddress).done();
  }
}
