package network.superblock.clients.execution.opstack;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class ForkScheduleTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"block_time":2,"karst_time":9,"pectra_blob_schedule_time":3} | true  | none
          {"lagoon_time":9}                                             | false | none
          {"lagoon_time":9}                                             | true  | Lagoon with interop 9
          {"interop_time":9,"mangrove_time":20}                         | true  | Lagoon with interop 9
          {"nook_time":30,"lagoon_time":9,"mangrove_time":20}           | false | mangrove 20
          {"mangrove_time":null,"nook_time":18446744073709551615}       | false | none
          """)
  void findsTheFirstForkThatWeDoNotSupport(String config, boolean hasInterop, String expected) {
    var schedule = ForkSchedule.of(JsonMapper.shared().readTree(config), () -> hasInterop);

    assertThat(
            schedule
                .unsupported()
                .map(it -> it.name() + " " + it.start().getEpochSecond())
                .orElse("none"))
        .isEqualTo(expected);
  }
}
