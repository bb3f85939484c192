package network.superblock.cli;

import static org.assertj.core.api.Assertions.assertThat;

import network.superblock.cli.command.Exit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MistakenOptionsTest {

  private static final String GOOD = "0xcA11bde05977b3631167028862bE2a173976CA11";
  private static final String TYPO = "0xcA11bde05977b3631167028862bE2a173976CA12";
  private static final String ZERO = "0x0000000000000000000000000000000000000000";
  private static final String GENESIS = "rollup genesis --coordinator-address " + GOOD;

  @ParameterizedTest
  @CsvSource({
    GENESIS + " --chain 7 --admin " + TYPO + ", --admin, wrong EIP-55 checksum",
    GENESIS + " --chain 7 --admin " + ZERO + ", --admin, the zero address",
    GENESIS + " --chain 7.5 --admin " + GOOD + ", --chain, a whole number",
    "rollup leave --chain 7 --key-file k --registry " + TYPO + ", --registry, wrong EIP-55",
    "halt --key-file k --registry " + TYPO + ", --registry, wrong EIP-55",
    "keys rotate k --chain 7 --registry " + TYPO + ", --registry, wrong EIP-55",
    "rollback --last-valid 1 --settlement " + TYPO + ", --settlement, wrong EIP-55",
    "xt submit none --max-fee=-1, --max-fee, in ether",
    "xt submit none --max-fee=100000000000000000, --max-fee, in ether",
    "xt submit none --max-fee=0.0000000000000000015, --max-fee, in ether",
  })
  void anOptionThatShowsItsOwnMistakeIsNamed(String command, String option, String cause) {
    var said = Terminal.run(command.split(" "));
    assertThat(said.code()).as(said.toString()).isEqualTo(Exit.USAGE);
    assertThat(said.err()).contains(option, cause).doesNotContain("java.");
    assertThat(said.out()).isEmpty();
  }
}
