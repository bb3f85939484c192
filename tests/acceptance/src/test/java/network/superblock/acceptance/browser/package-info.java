/** Looks at the console in a real browser, through Selenium. */
package network.superblock.acceptance.browser;
