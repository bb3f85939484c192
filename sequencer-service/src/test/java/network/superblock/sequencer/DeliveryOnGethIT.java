package network.superblock.sequencer;

/** Runs the same deliveries on geth with Osaka, which limits a transaction's gas. */
class DeliveryOnGethIT extends DeliveryIT {

  @Override
  TestRollup newRollup() {
    return TestRollup.onGeth(71_302);
  }
}
