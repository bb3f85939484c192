package network.superblock.api;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/** The JSON mapper with which clients of the REST API read and write its records. */
public final class ApiJson {

  /**
   * A JSON mapper that ignores unknown fields, for forward compatibility. Fails if a required field
   * is missing or null, so that a renamed field never reads as a default.
   */
  public static final JsonMapper MAPPER =
      JsonMapper.builder()
          .addModule(new ProtocolJson())
          .annotationIntrospector(new RequiredFields())
          // The RequiredFields introspector already rejects missing primitives, so turn off
          // Jackson's own check, which would also reject fields marked @JsonIgnore.
          .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .build();

  private ApiJson() {}

  private static final class RequiredFields extends JacksonAnnotationIntrospector {

    @Override
    public JsonSetter.Value findSetterInfo(MapperConfig<?> config, Annotated member) {
      var declared = super.findSetterInfo(config, member);
      if (!(member instanceof AnnotatedParameter parameter)
          || !parameter.getDeclaringClass().isRecord()) {
        return declared;
      }
      var field = parameter.getDeclaringClass().getRecordComponents()[parameter.getIndex()];
      if (field.getType() == Optional.class
          || field.getAccessor().isAnnotationPresent(JsonIgnore.class)) {
        return declared;
      }
      var mayLack = field.getAnnotatedType().isAnnotationPresent(Nullable.class);
      return JsonSetter.Value.construct(mayLack ? Nulls.DEFAULT : Nulls.FAIL, Nulls.FAIL)
          .withOverrides(declared);
    }
  }
}
