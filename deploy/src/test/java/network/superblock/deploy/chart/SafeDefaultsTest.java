package network.superblock.deploy.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The chart neither opens a network to others nor shows a secret, unless a value asks for it. */
class SafeDefaultsTest {

  @ParameterizedTest
  @CsvSource({
    "examples/production.yaml, kafka.protocol=PLAINTEXT kafka.topics.users=false, sharedKafka",
    "examples/production.yaml, kafka.protocol=SASL_PLAINTEXT, sharedKafka",
    "examples/production.yaml, kafka.topics.acls=false, sharedKafka",
    "examples/sequencer.yaml, kafka.protocol=PLAINTEXT, sharedKafka",
    "examples/sequencer.yaml, kafka.protocol=SSL, sharedKafka",
    "examples/production.yaml, postgres.url=postgresql://db.example.org/s, unverifiedPostgres",
    "examples/production.yaml, postgres.url=postgresql://10.0.0.1/s?sslmode=require, unverifiedPostgres",
    "examples/production.yaml, 'postgres.url=postgresql://db,[2001:db8::1]:5432/s', unverifiedPostgres",
    "examples/production.yaml, defaults.config.superblock.postgres.url=postgresql://db.example.org/s,"
        + " unverifiedPostgres",
    "examples/production.yaml, rollups.902.sequencerUrl=http://other-team.example, plainHttp",
    "examples/production.yaml, services.relayer-service.config.relayer.network=http://a.example, plainHttp",
    "examples/production.yaml, services.relayer-service.config.relayer.queue=http://a.example, plainHttp",
    "examples/sequencer.yaml, services.sequencer.config.superblock.sequencer.publisher=http://a.example,"
        + " plainHttp",
    "examples/production.yaml, ingress.tls=null, ingressWithoutTls",
    "examples/production.yaml, ingress.hosts[0].host=other.example.org, ingressWithoutTls",
    "examples/production.yaml, defaults.config.superblock.security.profile=devnet, publicDevnet",
    "examples/sequencer.yaml, defaults.extraEnv[0].name=SUPERBLOCK_SECURITY_PROFILE"
        + " defaults.extraEnv[0].value=devnet, publicDevnet",
    "values.yaml, ingress.enabled=true ingress.hosts[0].host=a ingress.tls[0].hosts[0]=a, publicDevnet"
  })
  void anInsecureSetupRendersOnlyIfAValueSaysSo(String file, String values, String permit) {
    assertThatThrownBy(() -> render(file, values)).hasMessageContaining("insecure." + permit);
    assertThatNoException()
        .isThrownBy(() -> render(file, values + " insecure." + permit + "=true"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kafka.protocol=SSL kafka.topics.users=false",
        "kafka.topics.acls=false kafka.topics.create=false",
        "postgres.url=postgresql://db.example.org/s?sslMode=verify-ca",
        "postgres.url=postgresql://db:5432,db.data.svc,db.data.svc.cluster.local/s",
        "rollups.902.sequencerUrl=http://sequencer.other-team.svc:8080",
        "ingress.tls[0].hosts[0]=*.example.org"
      })
  void otherSecureSetupsNeedNoSuchValue(String values) {
    assertThatNoException().isThrownBy(() -> render("examples/production.yaml", values));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rollups.902.trustedNode=https://node/v2/HUSH",
        "rollups.902.planningNode=https://node?key=HUSH",
        "rollups.902.verifier=http://user:HUSH@node:8551",
        "rollups.901.secondClient.node=https://node/HUSH",
        "postgres.url=postgresql://db/superblock?password=HUSH",
        "audit.rollups[0]=https://node/HUSH",
        "defaults.config.management.opentelemetry.tracing.export.otlp.headers.authorization=HUSH",
        "defaults.config.spring.kafka.properties.sasl\\.jaas\\.config=HUSH",
        "defaults.config.superblock.l1.url[0]=http://node defaults.config.superblock.l1.url[1]=http://node/HUSH",
        "services.slot-service.config.superblock.identity.signer.url=https://signer/HUSH",
        "services.slot-service.config.superblock.identity.key=HUSH",
        "services.relayer-service.config.relayer.api-key=HUSH",
        "services.p2p-gateway.config.gateway.chains[0].schedule=https://host/HUSH"
      })
  void aSecretAppearsInNoManifestInTheClear(String values) {
    assertThat(render("examples/production.yaml", values).toString()).doesNotContain("HUSH");
  }

  @ParameterizedTest
  @CsvSource({
    "rollups.902.trustedNode, node/v2/HUSH",
    "rollups.902.sequencerUrl, https://other/HUSH",
    "rollups.902.explorer, https://explorer?key=HUSH",
    "postgres.url, postgresql://user:HUSH@db/superblock",
    "services.sequencer.config.superblock.sequencer.publisher, network/HUSH"
  })
  void aRefusedUrlIsNamedButNotShown(String field, String url) {
    assertThatThrownBy(() -> Chart.render(Chart.PRODUCTION, field + "=" + url))
        .hasMessageContaining(field)
        .hasMessageNotContaining("HUSH");
  }

  private static Chart.Rendered render(String file, String values) {
    return Chart.render(Chart.DIRECTORY.resolve(file), values.split(" "));
  }
}
