package network.superblock.client;

import network.superblock.api.network.HealthReport;
import network.superblock.api.network.MetricReport;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;

/** Reads one service's health and meters. See docs/operators/monitoring.md. */
@HttpExchange("/actuator")
public interface ActuatorApi {

  /** Returns a health check or group, such as {@code readiness}, even if it is failing. */
  @GetExchange("/health/{name}")
  HealthReport health(@PathVariable String name);

  /**
   * Returns a meter, such as {@code superblock.clock}.
   *
   * @param tags each selects by one tag, as in {@code chain:77777}
   */
  @GetExchange("/metrics/{name}")
  MetricReport metric(
      @PathVariable String name, @RequestParam(name = "tag", required = false) String... tags);
}
