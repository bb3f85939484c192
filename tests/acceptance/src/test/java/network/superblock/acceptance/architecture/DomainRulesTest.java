package network.superblock.acceptance.architecture;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import java.time.Clock;
import java.time.InstantSource;
import java.util.Random;
import java.util.Timer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the domain packages deterministic, so that the simulator can replay them from a seed. */
class DomainRulesTest {

  private static final JavaClasses DOMAINS =
      ServiceRulesTest.CODE.that(resideInAnyPackage("network.superblock..domain.."));

  @Test
  void aDomainUsesNoAdapterAndNoFramework() {
    classes()
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "network.superblock..domain..",
            "network.superblock.protocol..",
            "network.superblock.ethereum..",
            "org.pcollections..",
            "java.lang",
            "java.lang.invoke",
            "java.lang.runtime",
            "java.math",
            "java.nio",
            "java.nio.charset",
            "java.time..",
            "java.util",
            "java.util.function",
            "java.util.stream")
        .check(DOMAINS);
  }

  @Test
  void aDomainHasNoClockThreadOrRandomness() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(
            Clock.class,
            InstantSource.class,
            System.class,
            Runtime.class,
            ProcessBuilder.class,
            IO.class,
            Thread.class,
            Timer.class,
            Random.class)
        .orShould()
        .callMethodWhere(
            target(nameMatching("now|random|randomUUID|parallel|parallelStream"))
                .and(target(owner(resideInAnyPackage("java..")))))
        .check(DOMAINS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"slot", "sequencer", "xtqueue", "blockstore", "relayer"})
  void aDomainsPackagesFormNoCycle(String service) {
    slices()
        .matching("network.superblock." + service + ".(**)")
        .should()
        .beFreeOfCycles()
        .check(DOMAINS);
  }
}
