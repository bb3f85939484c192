package network.superblock.bench;

import network.superblock.bench.report.Results;

/** A benchmark that can run independently of the others. */
@FunctionalInterface
public interface Benchmark {

  /**
   * Runs the benchmark and adds each measurement to {@code results} as soon as it is taken.
   *
   * @throws Exception if the benchmark fails; its resources are closed first
   */
  void run(RunFraction fraction, Results results) throws Exception;
}
