package network.superblock.clients.jsonrpc;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/** Lets a service guard its calls to Ethereum nodes. */
@AutoConfiguration
@Import(CallGuardFactory.class)
public class JsonRpcAutoConfiguration {}
