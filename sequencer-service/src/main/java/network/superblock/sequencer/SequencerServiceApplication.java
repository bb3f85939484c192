package network.superblock.sequencer;

import java.util.Optional;
import network.superblock.service.lifecycle.ServiceApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;

/** One rollup's sequencer, beside its execution node. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableConfigurationProperties(SequencerProperties.class)
public class SequencerServiceApplication {

  public static final String NAME = "sequencer-service";

  /**
   * Starts the sequencer of a rollup on our own clock. Spring creates this bean first, so the
   * rollup has blocks while HTTP and the rest still load.
   */
  SequencerServiceApplication(Optional<ClockedSequencer> sequencer) {
    sequencer.ifPresent(ClockedSequencer::start);
  }

  public static void main(String[] args) {
    ServiceApplication.run(SequencerServiceApplication.class, NAME, args);
  }
}
