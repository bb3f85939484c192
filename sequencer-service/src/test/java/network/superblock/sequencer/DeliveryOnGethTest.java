package network.superblock.sequencer;

/** Runs the same deliveries on geth with Osaka, which limits a transaction's gas. */
class DeliveryOnGethTest extends DeliveryTest {

  @Override
  TestRollup newRollup() {
    return TestRollup.onGeth(71_302);
  }
}
