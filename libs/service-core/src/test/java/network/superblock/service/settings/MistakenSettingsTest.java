package network.superblock.service.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.superblock.ethereum.Address;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.util.unit.DataSize;

class MistakenSettingsTest {

  @ConfigurationProperties("superblock.shop")
  record Shop(
      @DefaultValue("7d") @RetentionPeriod(zeroKeepsAll = true) Duration retention,
      @DefaultValue("1d") @RetentionPeriod Duration logRetention,
      @DefaultValue("1m") Duration timeout,
      @DefaultValue("false") boolean open,
      @DefaultValue Map<String, String> labels,
      @DefaultValue("1MB") DataSize maxBody,
      @DefaultValue("1") long maxGas,
      @Nullable Address owner,
      @Nullable String name,
      @DefaultValue List<Fee> fees) {}

  record Fee(BigInteger perEther) {}

  @EnableConfigurationProperties(Shop.class)
  static final class Settings {}

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retention: 7                  | retention: a duration needs its unit
          retention: "7"                | retention: a duration needs its unit
          retention: "${DAYS:7}"        | retention: a duration needs its unit
          retention: 1M                 | retention: M would mean minutes
          timeout: 6M                   | timeout: M would mean minutes
          retention: 12m                | retention: a retention must be at least 1h
          log-retention: 0              | log-retention: a retention must be at least 1h
          name: 0123                    | name: YAML does not read this value as it is written
          name: 0x1f                    | name: YAML does not read this value as it is written
          name: &anchor no              | name: YAML does not read this value as it is written
          name: 1_000                   | name: YAML does not read this value as it is written
          labels: {a: b, c: on}         | labels.c: YAML does not read this value as it is written
          max-gas: 0123                 | max-gas: YAML reads a number with a leading zero or a colon
          max-gas: 1:30                 | max-gas: YAML reads a number with a leading zero or a colon
          max-body: 16                  | max-body: a size needs its unit
          max-gas: 90000.7              | max-gas: YAML reads this value as a floating-point number
          max-gas: 9223372036854775808  | max-gas cannot be read as a whole number
          fees: [{per-ether: 3e+21}]    | fees[0].per-ether: YAML reads this value as a floating-point
          name: 1.10                    | name: YAML reads this value as a floating-point number
          owner: "0xcA11bde05977b3631167028862bE2a173976CA12" | owner cannot be read as 20 bytes in hex (in YAML, with quotes): the address has a wrong EIP-55
          retentoin: 30d                | retentoin is unknown. Did you mean superblock.shop.retention?
          max-gaz: 5                    | max-gaz is unknown. Did you mean superblock.shop.max-gas?
          fees: [{per-eter: 1, per-ether: 1}] | fees[0].per-eter is unknown. Did you mean
          """)
  void aSettingThatShowsItsOwnMistakeStopsTheService(String setting, String words)
      throws IOException {
    withYaml(setting)
        .run(context -> {
          assertThat(context).hasFailed();
          var analysis =
              new WrongSettingAnalyzer().analyze(requireNonNull(context.getStartupFailure()));
          assertThat(requireNonNull(analysis).getDescription())
              .startsWith("superblock.shop." + words);
        });
  }

  @Test
  void zeroNeedsNoUnitAndALargeAmountStaysExact() throws IOException {
    withYaml("retention: 0, max-body: 2MB, fees: [{per-ether: 3000000000000000000001}]")
        .run(context ->
            assertThat(context.getBean(Shop.class))
                .returns(Duration.ZERO, Shop::retention)
                .returns(DataSize.ofMegabytes(2), Shop::maxBody)
                .returns(List.of(new Fee(new BigInteger("3000000000000000000001"))), Shop::fees));
  }

  @ParameterizedTest
  @CsvSource({"'\"0123\"', 0123", "123, 123", "true, true"})
  void aValueThatKeepsItsMeaningIsAccepted(String typed, String name) throws IOException {
    withYaml("name: " + typed + ", max-gas: 30_000_000, open: yes, retention: 1h, timeout: 5m")
        .run(context ->
            assertThat(context.getBean(Shop.class))
                .returns(name, Shop::name)
                .returns(30_000_000L, Shop::maxGas)
                .returns(true, Shop::open));
  }

  @Test
  void aSettingWithoutAClassIsCheckedToo() throws IOException {
    withFile("superblock.postgres.password: 0123")
        .run(context ->
            assertThat(requireNonNull(context.getStartupFailure()))
                .hasStackTraceContaining("superblock.postgres.password")
                .rootCause()
                .hasMessageContaining("Put it in quotes")
                .hasMessageNotContainingAny("0123", "83"));
  }

  @Test
  void aDevnetMayKeepItsDataBriefly() throws IOException {
    withYaml("retention: 3m")
        .withPropertyValues("superblock.security.profile=devnet")
        .run(context -> assertThat(context.getBean(Shop.class).retention()).hasMinutes(3));
  }

  @Test
  void otherProgramsVariablesAndOverriddenListsAreNoMistakes() throws IOException {
    Map<String, Object> variables =
        Map.of(
            "SUPERBLOCK_URL", "http://127.0.0.1:8080",
            "SUPERBLOCK_SHOP_PORT", "tcp://10.0.0.1:80",
            "SUPERBLOCK_SHOP_FEES_0_PERETHER", "9");
    withYaml("fees: [{per-ether: 1}, {per-ether: 2}]")
        .withInitializer(context ->
            context
                .getEnvironment()
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables)))
        .run(context ->
            assertThat(context.getBean(Shop.class).fees())
                .containsExactly(new Fee(BigInteger.valueOf(9))));
  }

  private static ApplicationContextRunner withYaml(String settings) throws IOException {
    return withFile("\uFEFFsuperblock.shop: {" + settings + "}");
  }

  private static ApplicationContextRunner withFile(String text) throws IOException {
    var yaml = new ByteArrayResource(text.getBytes(UTF_8));
    var source = new YamlPropertySourceLoader().load("config.yml", yaml).getFirst();
    return new ApplicationContextRunner()
        .withUserConfiguration(Settings.class, UnknownSettings.class, AmbiguousNumbers.class)
        .withInitializer(context -> context.getEnvironment().getPropertySources().addLast(source));
  }
}
