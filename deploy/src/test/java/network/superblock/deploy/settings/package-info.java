/** Finds the services' settings, so that tests can check the chart and the handbook. */
package network.superblock.deploy.settings;
