package network.superblock.clients.execution.opstack;

import network.superblock.embedded.opstack.OpClientProgram;
import okhttp3.Interceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

@EnabledIfEnvironmentVariable(
    named = "OP_RETH",
    matches = ".+",
    disabledReason =
        "OP_RETH names no program, so all OP tests run on op-geth; see tests/README.md")
@Tag("acceptance")
class OpRethIT extends OpRethContract {

  @Override
  OpClientProgram program() {
    return OpClientProgram.OP_RETH;
  }

  @Override
  Interceptor inBetween() {
    return chain -> chain.proceed(chain.request());
  }
}
