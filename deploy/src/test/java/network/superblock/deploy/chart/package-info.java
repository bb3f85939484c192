/** Renders the Helm chart and checks it against Kubernetes' types and the services' settings. */
package network.superblock.deploy.chart;
