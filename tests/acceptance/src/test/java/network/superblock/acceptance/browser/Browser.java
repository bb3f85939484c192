package network.superblock.acceptance.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.stream.Stream;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.TestDevnet;
import org.awaitility.core.ConditionFactory;
import org.openqa.selenium.By;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** A headless Chromium with an empty profile, which reaches nothing but loopback. */
public record Browser(ChromeDriver driver) implements AutoCloseable {

  /** Starts the browser, or skips the test if it is not installed. Nothing is downloaded. */
  public static Browser start() {
    var options =
        new ChromeOptions()
            .setBinary(find("chromium", "chromium-browser", "google-chrome"))
            .addArguments(
                "--headless=new",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--force-color-profile=srgb",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
    // The sandbox refuses to work for root, as in a container.
    if ("root".equals(System.getProperty("user.name"))) {
      options.addArguments("--no-sandbox");
    }
    var service =
        new ChromeDriverService.Builder().usingDriverExecutable(find("chromedriver")).build();
    return new Browser(new ChromeDriver(service, options));
  }

  private static File find(String... names) {
    var found =
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .flatMap(folder -> Stream.of(names).map(name -> new File(folder, name)))
            .filter(File::canExecute)
            .findFirst();
    assumeTrue(found.isPresent(), names[0] + " is missing: apt install chromium chromium-driver");
    return found.orElseThrow();
  }

  public void visit(URI address) {
    driver.get(address.toString());
  }

  /** Waits for a link, and opens it. */
  public void follow(String link) {
    var path = await().until(() -> links(link), all -> !all.isEmpty()).getFirst();
    visit(URI.create(requireNonNull(driver.getCurrentUrl())).resolve(path));
  }

  /** Returns the targets of the links that a CSS selector finds. */
  public List<String> links(String selector) {
    return driver.findElements(By.cssSelector(selector)).stream()
        .map(link -> requireNonNull(link.getDomAttribute("href")))
        .toList();
  }

  /** Runs a script in each later page before the page's own, as an extension does. */
  public void inject(String script) {
    driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", script));
  }

  /** Returns the text of the first element that a CSS selector finds, even if it is hidden. */
  public String text(String selector) {
    return requireNonNull(
        driver.findElement(By.cssSelector(selector)).getDomProperty("textContent"));
  }

  public int count(String selector) {
    return driver.findElements(By.cssSelector(selector)).size();
  }

  public void awaitText(String selector, String text) {
    await().untilAsserted(() -> assertThat(text(selector)).isEqualTo(text));
  }

  public void awaitParts(String selector, String... parts) {
    await().untilAsserted(() -> assertThat(text(selector)).contains(parts));
  }

  /** Waits for the page, which adds and replaces elements as it hears from the services. */
  public ConditionFactory await() {
    return Await.within(TestDevnet.LIMIT)
        .ignoreExceptionsMatching(e ->
            e instanceof NoSuchElementException || e instanceof StaleElementReferenceException);
  }

  /** Sets the viewport's size, in CSS pixels. A window cannot be as narrow as a phone. */
  public void resize(int width, int height) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 600));
  }

  /** Sets a preference of the system, such as {@code prefers-color-scheme}. */
  public void prefer(String feature, String value) {
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", feature, "value", value))));
  }

  public void screenshot(Path file) {
    try {
      Files.createDirectories(requireNonNull(file.getParent()));
      Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the errors of scripts and what a policy has blocked, but no failed requests. */
  public List<String> complaints() {
    return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
        .filter(entry -> entry.getLevel().equals(Level.SEVERE))
        .map(LogEntry::getMessage)
        .filter(message -> !message.contains("Failed to load resource"))
        .toList();
  }

  @Override
  public void close() {
    driver.quit();
  }
}
