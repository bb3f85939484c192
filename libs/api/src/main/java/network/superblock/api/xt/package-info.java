/** The queue's records: an xT before it is signed, its submission, and its reports. */
package network.superblock.api.xt;
