package network.superblock.devnet.service;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import network.superblock.devnet.service.ServiceHost.StartedService;
import network.superblock.embedded.StartFailedException;
import network.superblock.service.lifecycle.ServiceApplication;
import org.slf4j.bridge.SLF4JBridgeHandler;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;

/** Runs every service in this JVM, each in a Spring context of its own. */
public record SharedJvm() implements ServiceHost {

  /** Keeps each new Spring context from resetting the logging of this JVM. */
  public SharedJvm {
    System.setProperty(LoggingSystem.SYSTEM_PROPERTY, LoggingSystem.NONE);
    // Bridge JUL to SLF4J, as Spring would. Otherwise OpenTelemetry logs to the terminal.
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
  }

  private static ConfigurableApplicationContext context(ServiceSpec service) {
    var program = service.program();
    try {
      return ServiceApplication.start(program.main(), program.programName(), service.settings());
    } catch (RuntimeException e) {
      throw new StartFailedException(
          service.label() + " did not start. See logs/devnet.log in the data folder", e);
    }
  }

  @Override
  public StartedService start(ServiceSpec service, Consumer<String> ended) {
    var context = context(service);
    var closing = new AtomicBoolean();
    ApplicationListener<ContextClosedEvent> listener =
        _ -> {
          if (!closing.get()) {
            ended.accept(service.label() + " has stopped. See logs/devnet.log in the data folder");
          }
        };
    context.addApplicationListener(listener);
    return () -> {
      closing.set(true);
      context.close();
    };
  }
}
