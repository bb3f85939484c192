package network.superblock.service.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.time.Duration;
import network.superblock.service.lifecycle.UnavailableException;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import reactor.test.scheduler.VirtualTimeScheduler;
import tools.jackson.databind.json.JsonMapper;

class ProblemResponderTest {

  @Test
  void logsOneWarningAndOneAllClearForAnOutage() {
    var logger = (Logger) LoggerFactory.getLogger(ProblemResponder.class);
    var thread = Thread.currentThread();
    var log =
        new ListAppender<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent event) {
            // The responder of an earlier test may log its all-clear on another thread.
            if (Thread.currentThread().equals(thread)) {
              super.append(event);
            }
          }
        };
    log.start();
    logger.setLevel(Level.INFO);
    logger.addAppender(log);
    var time = VirtualTimeScheduler.getOrSet();
    try {
      var responder = new ProblemResponder(JsonMapper.shared());
      for (var i = 0; i < 101; i++) {
        var exchange = MockServerWebExchange.from(MockServerHttpRequest.get("/"));
        responder.handle(exchange, new UnavailableException("the disk is full")).block();
        time.advanceTimeBy(Duration.ofSeconds(1));
      }
      time.advanceTimeBy(Duration.ofMinutes(1));
    } finally {
      VirtualTimeScheduler.reset();
      logger.detachAppender(log);
      logger.setLevel(null);
    }
    assertThat(log.list).map(ILoggingEvent::getLevel).containsExactly(Level.WARN, Level.INFO);
  }
}
