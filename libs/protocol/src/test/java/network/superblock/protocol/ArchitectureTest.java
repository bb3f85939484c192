package network.superblock.protocol;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.time.Clock;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ArchitectureTest {

  private static final JavaClasses PROTOCOL =
      new ClassFileImporter()
          .withImportOption(location -> !location.contains("/target/test-"))
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("network.superblock.protocol", "network.superblock.ethereum");

  @Test
  void protocolNeedsNothingThatDoesIo() {
    classes()
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            "network.superblock.protocol..",
            "network.superblock.ethereum..",
            "java..",
            "fr.acinq.secp256k1..",
            "org.bouncycastle.crypto..")
        .check(PROTOCOL);
  }

  @Test
  void theMessagePackagesFormNoCycle() {
    slices()
        .matching("network.superblock.protocol.(**)")
        .should()
        .beFreeOfCycles()
        .check(PROTOCOL.that(resideInAPackage("network.superblock.protocol.message..")));
  }

  @Test
  void protocolNeitherLooksAtTheClockNorReachesOut() {
    noClasses()
        .should()
        .callMethod(Instant.class, "now")
        .orShould()
        .dependOnClassesThat()
        .areAssignableTo(Clock.class)
        .orShould()
        .dependOnClassesThat()
        .resideInAnyPackage("java.net..", "java.nio.file..", "java.util.concurrent..")
        .check(PROTOCOL);
  }
}
