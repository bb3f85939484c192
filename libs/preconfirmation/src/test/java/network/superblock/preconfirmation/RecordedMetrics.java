package network.superblock.preconfirmation;

import io.micrometer.common.KeyValue;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Remembers a node's meters and spans. */
final class RecordedMetrics implements ObservationHandler<Observation.Context> {

  final SdkMetrics sdk = new SdkMetrics(new SimpleMeterRegistry(), ObservationRegistry.create());
  final List<Observation.Context> ended = new CopyOnWriteArrayList<>();

  RecordedMetrics() {
    sdk.observations().observationConfig().observationHandler(this);
  }

  List<Map<String, String>> spans(String name) {
    return ended.stream()
        .filter(span -> name.equals(span.getName()))
        .map(span ->
            span.getAllKeyValues().stream()
                .collect(Collectors.toMap(KeyValue::getKey, KeyValue::getValue)))
        .toList();
  }

  double value(String name, String... labels) {
    var meter = sdk.meters().find(name).tags(labels).meter();
    return meter == null ? 0 : meter.measure().iterator().next().getValue();
  }

  @Override
  public void onStop(Observation.Context context) {
    ended.add(context);
  }

  @Override
  public boolean supportsContext(Observation.Context context) {
    return true;
  }
}
