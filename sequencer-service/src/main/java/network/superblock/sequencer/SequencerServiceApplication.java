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
   * Starts a standalone rollup's sequencer. Spring creates this bean first, so blocks are produced
   * while HTTP and the other beans are still loading.
   */
  SequencerServiceApplication(Optional<StandaloneSequencer> sequencer) {
    sequencer.ifPresent(StandaloneSequencer::start);
  }

  public static void main(String[] args) {
    ServiceApplication.run(SequencerServiceApplication.class, NAME, args);
  }
}
