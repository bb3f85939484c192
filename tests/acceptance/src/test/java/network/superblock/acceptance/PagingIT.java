package network.superblock.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import network.superblock.acceptance.browser.Browser;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Accounts;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A reader pages through several hundred xTs in the explorer. */
@Timeout(600)
@Tag("nightly")
@WholeNetwork
class PagingIT {

  private static final int ROUNDS = 20;

  private final TestDevnet network;

  @AutoClose private final Browser browser = Browser.start();

  PagingIT(TestDevnet network) {
    this.network = network;
  }

  @Test
  void eachXtAppearsOnceAndInOrderWhileNewOnesArrive() {
    var sent = new ArrayList<XtId>();
    for (var round = 0; round < ROUNDS; round++) {
      sent.addAll(commit(Accounts.USERS));
    }
    var newestFirst = sent.reversed().stream().map(xt -> "/xt/" + xt).toList();

    var all = pagesOf("/xts", () -> commit(1));
    assertThat(all).doesNotHaveDuplicates().startsWith(newestFirst.toArray(String[]::new));

    var aborted = network.submit(network.sign(Demo.UNREAD_WRITE, Accounts.user(0)));
    network.waitFor(aborted, StatusName.ABORTED);
    sent.forEach(network::finalized);
    assertThat(pagesOf("/xts?status=FINALIZED", () -> {}))
        .containsSubsequence(newestFirst)
        .doesNotContain("/xt/" + aborted);
    assertThat(browser.text(".filters [aria-current]")).isEqualTo("Final");
    browser.follow(".pager a");
    browser.awaitParts(".pager", "Next page");
    assertThat(browser.complaints()).isEmpty();
  }

  /** Has each of the first users commit one xT. */
  private List<XtId> commit(int users) {
    var xts =
        IntStream.range(0, users)
            .mapToObj(user -> network.submit(network.sign(Demo.PINGPONG, Accounts.user(user))))
            .toList();
    xts.forEach(xt -> network.waitFor(xt, StatusName.INCLUDED));
    return xts;
  }

  /** Follows a list to its last page, and returns the links to its xTs. */
  private List<String> pagesOf(String path, Runnable betweenPages) {
    var links = new ArrayList<String>();
    browser.visit(network.console().url().resolve(path));
    while (true) {
      browser.await().until(() -> browser.count("#list") == 1);
      links.addAll(browser.links(".rows a[href^='/xt/']"));
      if (browser.count("a[rel=next]") == 0) {
        return links;
      }
      betweenPages.run();
      browser.follow("a[rel=next]");
    }
  }
}
