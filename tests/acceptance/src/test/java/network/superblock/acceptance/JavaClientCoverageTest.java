package network.superblock.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import network.superblock.client.SuperblockClient;
import org.junit.jupiter.api.Test;
import org.springframework.web.service.annotation.GetExchange;

/** Reads the bytecode of {@link JavaClientIT}, so that a missing call fails without a network. */
class JavaClientCoverageTest {

  @Test
  void everyCallThatReadsIsMadeOnARealNetwork() {
    var test = new ClassFileImporter().importClass(JavaClientIT.class);
    var called =
        Stream.concat(
                test.getMethodCallsFromSelf().stream()
                    .flatMap(call -> call.getTarget().resolveMember().stream()),
                test.getMethodReferencesFromSelf().stream()
                    .flatMap(reference -> reference.getTarget().resolveMember().stream()))
            .map(method -> method.reflect())
            .toList();
    var reads =
        Stream.of(SuperblockClient.class.getMethods())
            .flatMap(api -> Stream.<Method>of(api.getReturnType().getMethods()))
            .filter(call -> call.isAnnotationPresent(GetExchange.class));

    assertThat(reads).as("a new call needs a line in JavaClientIT").isNotEmpty().isSubsetOf(called);
  }
}
