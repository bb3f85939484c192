/**
 * The console is the HTTP entrance of a network. It serves the web page, forwards API and JSON-RPC
 * calls to the services, and merges their event streams and OpenAPI documents. It stores nothing.
 *
 * <p>{@code Routes} says which service answers each path, and {@code WebSocketRelay} connects
 * wallets' WebSockets to the sequencers. A {@code ServiceFeed} follows each service's events once
 * for all readers, and {@code SharedReadsController} asks their equal questions once. For the rows
 * of xTs, {@code LiveXts} and {@code TokenNames} put one answer together.
 *
 * <p>springdoc writes each service's OpenAPI document, and {@code OpenApiController} merges them.
 * In service-core, {@code JsonSchemas} derives the schemas from the records, {@code
 * OperationDescriber} adds the problems that all operations share, and a controller names its own
 * through {@code DeclaresProblems}. The npm package generates its types from the copy in
 * docs/openapi.json.
 *
 * <p>The page is plain JavaScript. The build adds only {@code page/lib}: the contracts' ABIs, and
 * the parts of the library ox that decode with them. The services judge whether users can trade, in
 * their checks of progress. The page reads these checks, as {@code superblock doctor} does.
 */
package network.superblock.console;
