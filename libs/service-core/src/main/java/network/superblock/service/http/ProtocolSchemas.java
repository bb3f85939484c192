package network.superblock.service.http;

import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.StringSchema;
import network.superblock.api.ProtocolJson;
import org.springdoc.core.utils.SpringDocUtils;

/** Tells OpenAPI how {@link ProtocolJson} writes the protocol's value types. */
final class ProtocolSchemas {

  // The services in one JVM share springdoc's table, which is not thread-safe.
  static {
    var json = new ProtocolJson();
    var table = SpringDocUtils.getConfig();
    json.strings()
        .forEach(
            (type, pattern) -> table.replaceWithSchema(type, new StringSchema().pattern(pattern)));
    json.numbers()
        .forEach(type -> table.replaceWithSchema(type, new IntegerSchema().format("int64")));
  }
}
