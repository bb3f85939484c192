package network.superblock.relayer;

import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;

/** Has the queue prepare the xTs of signed orders and sponsored transactions. */
final class Preparation {

  private Preparation() {}

  /**
   * Prepares calls for a caller, and without their quote if the queue refuses that. During an
   * upgrade, a replica of the previous release does not know the field.
   */
  static PreparedXt of(
      SuperblockClient network, String caller, boolean checkFunds, UnsignedXt calls) {
    try {
      return network.xts().prepareSignedFor(caller, checkFunds, calls);
    } catch (ApiException.Refused e) {
      if (calls.quote() == null || !e.is("malformed-body")) {
        throw e;
      }
      return network.xts().prepareSignedFor(caller, checkFunds, calls.withQuote(null));
    }
  }
}
