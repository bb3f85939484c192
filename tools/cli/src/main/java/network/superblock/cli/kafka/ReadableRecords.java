package network.superblock.cli.kafka;

import java.io.PrintStream;
import java.util.Map;
import network.superblock.protocol.UntrustedText;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.MessageFormatter;

/**
 * Formats our records for Kafka's console consumer: {@code kafka-console-consumer --formatter
 * network.superblock.cli.kafka.ReadableRecords}. The property {@code json=true} selects JSON.
 */
public final class ReadableRecords implements MessageFormatter {

  private boolean asJson;

  @Override
  public void configure(Map<String, ?> configs) {
    asJson = "true".equals(String.valueOf(configs.get("json")));
  }

  @Override
  public void writeTo(ConsumerRecord<byte[], byte[]> record, PrintStream output) {
    var shown = new ShownRecord(record);
    output.println(UntrustedText.escape(String.valueOf(asJson ? shown.json() : shown.line())));
  }
}
