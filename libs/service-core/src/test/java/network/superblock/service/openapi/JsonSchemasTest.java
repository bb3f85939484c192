package network.superblock.service.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.swagger.v3.core.converter.ModelConverters;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class JsonSchemasTest {

  record Block(Block.Kind kind) {
    enum Kind {
      FULL
    }
  }

  record Vote(Vote.Kind kind, Block block) {
    enum Kind {
      FOR
    }
  }

  interface Elsewhere {
    record Block(int number) {}
  }

  @Test
  void noSchemaStandsForTwoTypes() {
    var converters = new ModelConverters(true);
    converters.addConverter(new JsonSchemas(JsonMapper.shared()));
    assertThat(converters.readAll(Vote.class).keySet())
        .containsExactlyInAnyOrder("Vote", "Vote.Kind", "Block", "Block.Kind");
    assertThatIllegalStateException()
        .isThrownBy(() -> converters.readAll(Elsewhere.Block.class))
        .withMessageContaining("the same name");
  }
}
