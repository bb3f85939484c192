package network.superblock.slot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.slot.domain.scheduling.Ruling;
import org.junit.jupiter.api.Test;

class SlotPropertiesTest {

  @Test
  void aRulingNamesItsInstanceAsTheHealthReportDoes() {
    var instance = new InstanceId(new Slot(120), new SequenceNumber(3));

    assertThat(SlotProperties.ruling("commit " + instance)).isEqualTo(new Ruling(instance, true));
    assertThat(SlotProperties.ruling(" abort  120/3\n")).isEqualTo(new Ruling(instance, false));
    assertThatThrownBy(() -> SlotProperties.ruling("120/3")).hasMessageContaining("commit 120/3");
  }
}
