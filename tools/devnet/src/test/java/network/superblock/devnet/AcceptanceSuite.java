package network.superblock.devnet;

import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** The tests that share one network. */
@Suite
@SelectPackages("network.superblock.devnet.acceptance")
class AcceptanceSuite {}
