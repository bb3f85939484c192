/**
 * The console is a network's HTTP entry point. It serves the web page, forwards API and JSON-RPC
 * calls to the services, and merges their event streams and OpenAPI documents. It stores nothing.
 *
 * <p>{@code Routes} maps paths to services, and {@code WebSocketRelay} connects wallets' WebSockets
 * to the sequencers. A {@code ServiceFeed} shares each service's event stream among all readers,
 * and {@code SharedReadsController} coalesces their identical requests. {@code LiveXts} and {@code
 * TokenNames} assemble the xT rows into one response.
 *
 * <p>springdoc writes each service's OpenAPI document, and {@code OpenApiController} merges them.
 * In service-core, {@code JsonSchemas} derives the schemas from the records, {@code
 * OperationDescriber} adds the problems that all operations share, and a controller declares its
 * own through {@code DeclaresProblems}. The npm package generates its types from the copy in
 * docs/openapi.json.
 *
 * <p>The page is plain JavaScript. The build adds only {@code page/lib}: the contracts' ABIs, and
 * the ABI decoder of the library ox. The services' progress health checks report whether users can
 * trade. The page reads these checks, as {@code superblock doctor} does.
 */
package network.superblock.console;
