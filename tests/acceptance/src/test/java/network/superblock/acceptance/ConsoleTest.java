package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import network.superblock.acceptance.browser.Browser;
import network.superblock.devnet.rest.RestClient;
import network.superblock.protocol.XtId;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;
import tools.jackson.databind.JsonNode;

/** What a reader of the console sees and does, in a real browser on the running network. */
@Timeout(300)
@WholeNetwork
class ConsoleTest {

  private static final Path PICTURES = Path.of("target", "console");
  private static final int MOST_TABS = 40;

  private final TestDevnet network;

  @AutoClose private final Browser browser = Browser.start();

  ConsoleTest(TestDevnet network) {
    this.network = network;
  }

  @Test
  void anXtThatIsSubmittedByKeyboardAloneIsSeenToReachL1() {
    open(1280, 900);
    press(Keys.TAB);
    assertThat(focusIsOn(".skip")).as("the first stop").isTrue();
    var xt = submit();
    var row = "[data-key=\"" + xt.get("xtId").asString() + "\"]";
    assertThat(browser.text(row + " .xt-own")).isEqualTo("your pingpong");
    browser.awaitParts(row + " .xt-chains", "77777", "88888");
    assertThat(browser.count(row + " .step[data-place=done]")).isEqualTo(7);

    browser.awaitParts("#log", "77777 votes for xT", "88888 votes for xT");
    browser
        .await()
        .untilAsserted(
            () -> assertThat(browser.text("#log")).containsPattern("slot \\d+ seals 1 xT"));
    var superblock = xt.get("superblock").asString();
    browser.await().until(() -> showsAsFinal(superblock));
    assertThat(browser.count(".lane")).isEqualTo(2);
    browser.awaitParts(".lane", "every 1 s");
    browser.await().until(() -> browser.count(".peers tbody tr") == 2);
    pictures();
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void aServiceThatGoesIsSaidSoAndComesBack() {
    open(1280, 900);
    network.devnet().stop("xt-queue-service");
    browser.awaitText("#connection-text", "xt-queue-service unreachable");
    browser.awaitText("#announcer", "xt-queue-service is unreachable");
    assertThat(browser.count("#service-xt-queue-service[data-status=lost]")).isEqualTo(1);
    assertThat(browser.text("#service-xt-queue-service .service-status")).startsWith("unreachable");
    assertThat(browser.count("[data-status=lost]")).as("it alone").isEqualTo(1);
    browser.screenshot(PICTURES.resolve("unreachable.png"));
    try (var rest = new RestClient(console())) {
      assertThat(rest.get("/api/v1/xts").status()).isEqualTo(503);
      assertThat(rest.get("/api/v1/superblocks").status()).isEqualTo(200);
    }
    var slot = browser.text("#slot-number");
    browser.await().until(() -> !browser.text("#slot-number").equals(slot));

    network.devnet().restart("xt-queue-service");
    browser.awaitText("#connection-text", "all 8 services live");
    browser.awaitText("#announcer", "xt-queue-service is back");
    assertThat(browser.text("#log")).contains("xt-queue-service is unreachable", "is back");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void fitsAPhoneAndFollowsTheReadersColours() {
    open(375, 812);
    assertThat(number("document.documentElement.scrollWidth"))
        .as("nothing to scroll sideways")
        .isLessThanOrEqualTo(375);
    assertThat(background()).isEqualTo("rgba(246, 245, 242, 1)");
    browser.prefer("prefers-color-scheme", "dark");
    assertThat(background()).isEqualTo("rgba(16, 20, 27, 1)");
    browser.driver().findElement(By.cssSelector("#theme option[value=light]")).click();
    assertThat(background()).as("the switch goes first").isEqualTo("rgba(246, 245, 242, 1)");
    browser.screenshot(PICTURES.resolve("phone.png"));
  }

  @Test
  void movesNothingForWhoWantsNoMotion() {
    open(1280, 900);
    browser.prefer("prefers-reduced-motion", "reduce");
    var animated =
        number(
            "[...document.querySelectorAll('*')]"
                + ".filter(e => getComputedStyle(e).animationName !== 'none').length");
    assertThat(animated).isZero();
  }

  @Test
  void aBrowserWithoutServerSentEventsIsToldWhatToDo() {

    browser
        .driver()
        .executeCdpCommand(
            "Page.addScriptToEvaluateOnNewDocument", Map.of("source", "delete window.EventSource"));
    browser.visit(console());
    browser.await().until(() -> !browser.text("#banner").isEmpty());
    assertThat(browser.text("#banner")).contains("EventSource", "./superblock tail slot");
    assertThat(browser.text("#connection-text")).isEqualTo("not running");
  }

  @Test
  void onePageDescribesTheApisOfAllServices() {

    browser.visit(console().resolve("/swagger-ui.html"));
    browser.await().until(() -> browser.count(".opblock-tag") == 7);
    assertThat(browser.count("[data-path='/api/v1/xts']")).isPositive();
    assertThat(browser.complaints()).isEmpty();
  }

  private URI console() {
    return network.devnet().endpoints().console();
  }

  /** Opens the console, and waits until everything is live. */
  private void open(int width, int height) {

    browser.resize(width, height);
    browser.prefer("prefers-color-scheme", "light");
    browser.visit(console());
    browser.awaitText("#connection-text", "all 8 services live");
    browser.await().until(() -> browser.count("#demo:not([hidden]) option") > 0);
    browser.await().until(() -> browser.count(".state:not([data-state=none])") == 1);
  }

  /** Submits a demo, and returns the report once the page shows its end. */
  private JsonNode submit() {
    for (var tabs = 0; tabs < MOST_TABS && !focusIsOn("#demo-send"); tabs++) {
      press(Keys.TAB);
    }
    assertThat(focusIsOn("#demo-send")).as("the Tab key reaches the button").isTrue();
    press(Keys.ENTER);

    var own = ".xt:has(.xt-own:not(:empty))";
    browser
        .await()
        .until(() -> browser.count(own + ":is([data-status=finalized], [data-failed])") == 1);
    var id = browser.driver().findElement(By.cssSelector(own)).getDomAttribute("data-key");
    return network.queue().finalized(XtId.fromHex(requireNonNull(id)));
  }

  private void press(Keys key) {
    new Actions(browser.driver()).sendKeys(key).perform();
  }

  private boolean focusIsOn(String selector) {
    return browser.count(selector + ":focus") == 1;
  }

  private boolean showsAsFinal(String superblock) {
    return browser
        .driver()
        .findElements(By.cssSelector(".superblock[data-status=finalized] .sb-number"))
        .stream()
        .anyMatch(number -> ("#" + superblock).equals(number.getDomProperty("textContent")));
  }

  private long number(String expression) {
    return (long) requireNonNull(browser.driver().executeScript("return " + expression));
  }

  private String background() {
    return browser.driver().findElement(By.tagName("body")).getCssValue("background-color");
  }

  private void pictures() {
    browser.screenshot(PICTURES.resolve("light.png"));
    browser.prefer("prefers-color-scheme", "dark");
    browser.screenshot(PICTURES.resolve("dark.png"));
  }
}
