package network.superblock.devnet.service;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.embedded.Port;

/**
 * One service to run.
 *
 * @param label unique in the network, fit for a file's name
 * @param port where it serves HTTP
 * @param settings override those of the program's file; hold the service's private key
 * @param checkout a folder of the built checkout whose jar a process runs
 */
public record ServiceSpec(
    String label, Program program, Port port, Map<String, String> settings, Path checkout) {

  public ServiceSpec {
    settings = Map.copyOf(settings);
  }

  /** Takes the checkout of the working directory. */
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

  /** Returns the same service in the version that was built in another checkout. */
  public ServiceSpec builtIn(Path other) {
    return new ServiceSpec(label, program, port, settings, other);
  }

  /** Leaves out the settings, because they hold keys. */
  @Override
  public String toString() {
    return label + " at " + http();
  }
}
