package network.superblock.devnet.crash;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives all test classes the same network, which the first starts and which stops after the last.
 */
final class SharedCrashNetwork implements ParameterResolver {

  private static final Namespace NAMESPACE = Namespace.create(SharedCrashNetwork.class);

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
    return parameter.getParameter().getType() == CrashNetwork.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext test) {
    return test.getRoot()
        .getStore(NAMESPACE)
        .computeIfAbsent(CrashNetwork.class, _ -> CrashNetwork.start(), CrashNetwork.class);
  }
}
