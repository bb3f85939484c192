package network.superblock.clients.jsonrpc;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/** Configures retries and circuit breakers for a service's calls to Ethereum nodes. */
@AutoConfiguration
@Import(CallGuardFactory.class)
public class JsonRpcAutoConfiguration {}
