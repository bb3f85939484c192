package network.superblock.service.openapi;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/** Adds our JSON schemas and error responses to the OpenAPI document that springdoc generates. */
@AutoConfiguration
@Import({JsonSchemas.class, OperationDescriber.class})
public class OpenApiAutoConfiguration {}
