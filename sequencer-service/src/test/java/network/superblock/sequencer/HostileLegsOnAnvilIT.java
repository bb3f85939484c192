package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import network.superblock.sequencer.building.ClientThreads;
import network.superblock.sequencer.building.JournaledCommands;
import network.superblock.sequencer.disk.BlockJournalFiles;
import network.superblock.sequencer.disk.DataDirectory;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.service.clock.ManualClock;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("acceptance")
class HostileLegsOnAnvilIT extends HostileLegsContract {

  @Override
  TestRollup start() {
    return TestRollup.onAnvil(71_271, new ManualClock(TestNetwork.SCHEDULE.genesis()));
  }

  @Test
  void aBlockDoesNotWaitForTheTrialThatItReplaces() throws InterruptedException {
    var trial = legs.command(List.of(legs.sign(TestRollup.ALICE, legs.program())), NOTHING);
    var block =
        new ClientCommand.Build(
            legs.next(), List.of(), new ClientCommand.Pool.Mempool(new TreeSet<>()));
    var isStuck = new CompletableFuture<Boolean>();
    var goesOn = new CompletableFuture<Boolean>();
    legs.afterCall =
        method -> {
          if (method.equals("build") && isStuck.complete(true)) {
            goesOn.join();
          }
        };
    var built = new LinkedBlockingQueue<Long>();

    try (var threads =
        new ClientThreads(
            legs.builder,
            new JournaledCommands(
                legs.builder,
                new BlockJournalFiles(new DataDirectory(Path.of("target", "no-journal"))),
                Optional.empty()),
            legs.runner,
            true,
            (number, response) ->
                built.add(response instanceof CommandResponse.Built ? number : -1))) {
      try {
        threads.submit(1, trial);
        isStuck.join();
        threads.submit(2, block);
        assertThat(built.take()).isEqualTo(2);
        legs.calls.clear();
      } finally {
        goesOn.complete(true);
      }
    }

    assertThat(built).isEmpty();
    assertThat(legs.calls).doesNotContain("trace", "execute");
  }
}
