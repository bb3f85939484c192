package network.superblock.console;

import network.superblock.api.ApiLimits;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.service.security.SecurityAutoConfiguration;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.cloud.gateway.config.HttpClientProperties;
import org.springframework.context.annotation.Bean;

/** Runs the console. It has no API keys: the services behind it check keys and rate limits. */
@SpringBootApplication(exclude = SecurityAutoConfiguration.class)
@ConfigurationPropertiesScan
public class ConsoleApplication {

  public static final String NAME = "console";

  public static void main(String[] args) {
    var _ = ServiceApplication.run(ConsoleApplication.class, NAME, args);
  }

  /** Sets Spring Cloud Gateway's response timeout, unless the operator has configured one. */
  @Bean
  static BeanPostProcessor defaultResponseTimeout() {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof HttpClientProperties client && client.getResponseTimeout() == null) {
          client.setResponseTimeout(ApiLimits.CALL_TIMEOUT);
        }
        return bean;
      }
    };
  }
}
