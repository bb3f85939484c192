/** Plays Prometheus' alert rules on the metrics of running services. */
package network.superblock.acceptance.alerts;
