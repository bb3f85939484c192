package network.superblock.relayer.postgres;

import static java.util.Objects.requireNonNullElse;

import network.superblock.ethereum.Bytes;
import network.superblock.protocol.UntrustedText;
import network.superblock.relayer.domain.terms.Setback;
import org.jspecify.annotations.Nullable;

/**
 * Converts a {@link Setback}, whose texts may come from a hostile contract, to and from columns.
 */
final class SetbackColumns {

  private static final int MAX_BYTES = 1_024;

  private SetbackColumns() {}

  static @Nullable String text(String text) {
    return text.isEmpty() ? null : UntrustedText.clean(text, MAX_BYTES);
  }

  static @Nullable Bytes revertData(Setback setback) {
    var data = setback.revertData();
    return data.isEmpty() || data.size() > MAX_BYTES ? null : data;
  }

  /**
   * Reads a setback. The columns do not say whether it is a delay, so no later delay replaces it.
   */
  static Setback toSetback(@Nullable String reason, @Nullable Bytes revertData) {
    return reason == null
        ? Setback.NONE
        : new Setback(reason, requireNonNullElse(revertData, Bytes.EMPTY), /* isDelay= */ false);
  }
}
