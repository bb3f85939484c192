package network.superblock.devnet;

import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** The tests that share a network of processes and end some of them by force. */
@Suite
@SelectPackages("network.superblock.devnet.crash")
class CrashSuite {}
