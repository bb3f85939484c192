package network.superblock.devnet.service;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.embedded.Port;

/**
 * One service to run.
 *
 * @param label unique in the network, and usable as a file name
 * @param port the HTTP port
 * @param settings overrides of the default configuration, including the service's private key
 * @param checkout a folder in the built checkout that provides the service's jar
 */
public record ServiceSpec(
    String label, Program program, Port port, Map<String, String> settings, Path checkout) {

  public ServiceSpec {
    settings = Map.copyOf(settings);
  }

  /** Describes a service that runs from a jar built in the current Git checkout. */
  public ServiceSpec(String label, Program program, Port port, Map<String, String> settings) {
    this(label, program, port, settings, Path.of(""));
  }

  /** Returns a service that listens on loopback and has no other settings. */
  public static ServiceSpec of(String label, Program program, Port port) {
    var settings = Map.of("server.address", "127.0.0.1", "server.port", "" + port.number());
    return new ServiceSpec(label, program, port, settings);
  }

  public URI http() {
    return port.http();
  }

  public ServiceSpec with(String setting, Object value) {
    var more = new TreeMap<>(settings);
    more.put(setting, value.toString());
    return new ServiceSpec(label, program, port, more, checkout);
  }

  /** Returns the same service, set to run from a jar built in another Git checkout. */
  public ServiceSpec builtIn(Path other) {
    return new ServiceSpec(label, program, port, settings, other);
  }

  /** Returns the service's name and URL, but not its settings, which contain private keys. */
  @Override
  public String toString() {
    return label + " at " + http();
  }
}
