/** Defines what goes into the sequencer and what comes out: rules, inputs, effects and status. */
package network.superblock.sequencer.domain.api;
