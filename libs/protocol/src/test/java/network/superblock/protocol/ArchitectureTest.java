package network.superblock.protocol;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.time.Clock;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ArchitectureTest {

  private static final JavaClasses PROTOCOL =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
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
            "org.pcollections..",
            "org.bouncycastle.crypto..")
        .check(PROTOCOL);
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
