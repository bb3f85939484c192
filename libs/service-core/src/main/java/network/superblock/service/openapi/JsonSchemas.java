package network.superblock.service.openapi;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.converter.ModelConverterContext;
import io.swagger.v3.core.util.AnnotationsUtils;
import io.swagger.v3.core.util.Json31;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.media.JsonSchema;
import io.swagger.v3.oas.models.media.Schema;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import network.superblock.api.ProtocolJson;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Nullness;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.codec.ServerSentEvent;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;

/**
 * Derives OpenAPI schemas for records, enums and events from the service's JSON mapper. Swagger's
 * default uses Jackson 2, which knows neither our custom serializers nor JSpecify's nullness
 * annotations.
 *
 * <p>A property is required unless it is {@code @Nullable} or an {@code Optional}. A property that
 * is not required may also be null, unless {@code @JsonInclude} omits nulls.
 */
@Order(Ordered.HIGHEST_PRECEDENCE) // Makes Swagger call this converter last, after unwrapping Mono.
final class JsonSchemas implements ModelConverter {

  private static final ProtocolJson PROTOCOL = new ProtocolJson();

  private final JsonMapper json;
  private final Map<String, JavaType> named = new ConcurrentHashMap<>();

  JsonSchemas(JsonMapper json) {
    this.json = json;
  }

  @Override
  public @Nullable Schema<?> resolve(
      AnnotatedType asked, ModelConverterContext context, Iterator<ModelConverter> chain) {
    var type = Json31.mapper().constructType(asked.getType());
    if (type.hasRawClass(byte[].class)) {
      return typed("string").format("binary");
    }
    if (type.isRecordType()
        || type.isEnumType()
        || type.hasRawClass(ServerSentEvent.class)
        || type.hasRawClass(JsonNode.class)) {
      return of(
          json.getTypeFactory().constructFromCanonical(type.toCanonical()), Set.of(), context);
    }
    return chain.hasNext() ? chain.next().resolve(asked, context, chain) : null;
  }

  /**
   * Returns a type's schema, or a reference to it.
   *
   * @param enclosing the records whose schemas are being built, to which a recursive type refers
   */
  private Schema<?> of(JavaType type, Set<JavaType> enclosing, ModelConverterContext context) {
    var raw = type.getRawClass();
    if (PROTOCOL.strings().containsKey(raw)) {
      return define(type, stringOf(raw), context);
    }
    if (PROTOCOL.numbers().contains(raw)) {
      return define(type, atLeast(raw == ChainId.class ? 1 : 0), context);
    }
    if (raw == BigInteger.class) {
      var either = anyOf(typed("integer").minimum(BigDecimal.ZERO), stringOf(Wei.class));
      return define(type, either.description("A request may give it as a string"), context);
    }
    if (raw == Duration.class) {
      return define(
          type, typed("string").description("A duration in ISO 8601, such as PT12S"), context);
    }
    if (raw == JsonNode.class) {
      return define(type, new JsonSchema().description("Any JSON"), context);
    }
    if (raw.isRecord()) {
      return enclosing.contains(type)
          ? referenceTo(type)
          : define(type, ofRecord(type, enclosing, context), context);
    }
    if (raw.isEnum()) {
      var names = Stream.of(raw.getEnumConstants()).map(it -> json.convertValue(it, String.class));
      return define(type, oneOf(names.toList()), context);
    }
    if (raw == ServerSentEvent.class) {
      return event(of(type.containedType(0), enclosing, context));
    }
    if (type.isReferenceType()) {
      return of(type.getContentType(), enclosing, context);
    }
    if (type.isCollectionLikeType()) {
      return typed("array").items(of(type.getContentType(), enclosing, context));
    }
    if (type.isMapLikeType()) {
      return typed("object").additionalProperties(of(type.getContentType(), enclosing, context));
    }
    // Clone the schema: Swagger shares it per type, but each field has its own description.
    return AnnotationsUtils.clone(context.resolve(new AnnotatedType(raw)), true);
  }

  private Schema<?> ofRecord(
      JavaType type, Set<JavaType> enclosing, ModelConverterContext context) {
    var path = new HashSet<>(enclosing);
    path.add(type);
    var schema = typed("object");
    schema.setAdditionalProperties(false);
    for (var property : propertiesOf(type)) {
      var value = of(property.getType(), path, context);
      var member = property.getMember();
      var include = inclusionOf(property);
      var mayLack =
          property.getType().isReferenceType()
              || Nullness.forMethodReturnType((Method) member.getMember()) == Nullness.NULLABLE;
      var isLeftOut =
          include == Include.NON_ABSENT
              || include == Include.NON_EMPTY
              || (include == Include.NON_NULL && !property.getType().isReferenceType());
      var field = mayLack && !isLeftOut ? anyOf(value, typed("null")) : value;
      Descriptions.ofComponent(type.getRawClass(), member.getName())
          .ifPresent(field::setDescription);
      schema.addProperty(property.getName(), field);
      if (!mayLack && !(include == Include.NON_EMPTY && property.getType().isContainerType())) {
        schema.addRequiredItem(property.getName());
      }
    }
    return schema;
  }

  private static Include inclusionOf(BeanProperty property) {
    var own = property.getAnnotation(JsonInclude.class);
    var rule = own == null ? property.getContextAnnotation(JsonInclude.class) : own;
    return rule == null ? Include.ALWAYS : rule.value();
  }

  private List<BeanProperty> propertiesOf(JavaType type) {
    var properties = new ArrayList<BeanProperty>();
    json.acceptJsonFormatVisitor(
        type,
        new JsonFormatVisitorWrapper.Base() {
          @Override
          public JsonObjectFormatVisitor expectObjectFormat(JavaType same) {
            return new JsonObjectFormatVisitor.Base(getContext()) {
              @Override
              public void property(BeanProperty property) {
                properties.add(property);
              }

              @Override
              public void optionalProperty(BeanProperty property) {
                properties.add(property);
              }
            };
          }
        });
    return properties;
  }

  /**
   * Registers a type's OpenAPI schema, and returns a reference to it. Throws if another type has
   * the same schema name, because Swagger would silently use one schema for both.
   */
  private Schema<?> define(JavaType type, Schema<?> schema, ModelConverterContext context) {
    var name = nameOf(type);
    var first = named.putIfAbsent(name, type);
    if (first != null && !first.equals(type)) {
      throw new IllegalStateException(
          "%s and %s have the same name in OpenAPI"
              .formatted(first.toCanonical(), type.toCanonical()));
    }
    Descriptions.of(type.getRawClass(), json).ifPresent(schema::setDescription);
    context.defineModel(name, schema.name(name));
    return referenceTo(type);
  }

  private Schema<?> referenceTo(JavaType type) {
    return new JsonSchema().$ref(Components.COMPONENTS_SCHEMAS_REF + nameOf(type));
  }

  /** Returns a type's schema name, such as {@code XtReportPage} or {@code PreparedXt.Binding}. */
  private String nameOf(JavaType type) {
    var outer = type.getRawClass().getEnclosingClass();
    return (outer != null && outer.isRecord() ? nameOf(json.constructType(outer)) + "." : "")
        + type.getBindings().getTypeParameters().stream().map(this::nameOf).collect(joining())
        + type.getRawClass().getSimpleName();
  }

  /** Describes a server-sent event, whose data is JSON inside a string. */
  private static Schema<?> event(Schema<?> data) {
    return typed("object")
        .addProperty("id", typed("string"))
        .addProperty("event", typed("string"))
        .addProperty("retry", typed("integer"))
        .addProperty(
            "data", typed("string").contentMediaType("application/json").contentSchema(data));
  }

  static JsonSchema typed(String type) {
    var schema = new JsonSchema();
    schema.addType(type);
    return schema;
  }

  /** Returns the OpenAPI schema of a type that is a string in JSON, such as a hash or address. */
  static Schema<?> stringOf(Class<?> type) {
    return typed("string").pattern(PROTOCOL.strings().get(type));
  }

  static Schema<?> atLeast(long least) {
    return typed("integer").format("int64").minimum(BigDecimal.valueOf(least));
  }

  static Schema<?> oneOf(List<String> words) {
    var schema = typed("string");
    words.forEach(schema::addEnumItemObject);
    return schema;
  }

  private static Schema<?> anyOf(Schema<?> one, Schema<?> other) {
    return new JsonSchema().addAnyOfItem(one).addAnyOfItem(other);
  }
}
