package network.superblock.sequencer;

import org.junit.jupiter.api.Tag;

/** Runs the same deliveries on geth with Osaka, which limits a transaction's gas. */
@Tag("acceptance")
class DeliveryOnGethTest extends DeliveryTest {

  @Override
  TestRollup newRollup() {
    return TestRollup.onGeth(71_302);
  }
}
