package network.superblock.service.openapi;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Import;

/** Tells springdoc what it cannot read from a controller by itself. */
@AutoConfiguration
@Import({JsonSchemas.class, OperationDescriber.class})
public class OpenApiAutoConfiguration {}
