package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;

/** The installed Chromium, used by keyboard only. Its paths are explicit, so Selenium downloads nothing. */
final class Browser implements Visitor {

    private static final int MAX_TABS = 60;

    private final ChromeDriver driver = new ChromeDriver(
            new ChromeDriverService.Builder()
                    .usingDriverExecutable(
                            new File(System.getProperty("outbox.tests.chromedriver", "/usr/bin/chromedriver")))
                    .withTimeout(ServerContract.TIMEOUT)
                    .build(),
            new ChromeOptions()
                    .setBinary(System.getProperty("outbox.tests.chromium", "/usr/bin/chromium"))
                    .addArguments(
                            "--headless",
                            "--hide-scrollbars",
                            "--no-sandbox",
                            "--disable-gpu",
                            "--disable-dev-shm-usage",
                            "--no-proxy-server",
                            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1"));

    void logIn(URI console, String user, String password) {
        driver.get(console.toString().replace("://", "://" + user + ":" + password + "@"));
        open(console);
    }

    @Override
    public void open(URI page) {
        driver.get(page.toString());
    }

    @Override
    public void reload() {
        driver.navigate().refresh();
    }

    @Override
    public void keepOnlyCookie(String name) {
        List<?> all = (List<?>) Objects.requireNonNull(
                driver.executeCdpCommand("Storage.getCookies", Map.of()).get("cookies"));
        List<?> kept = all.stream()
                .filter(cookie -> name.equals(((Map<?, ?>) cookie).get("name")))
                .toList();
        driver.executeCdpCommand("Storage.clearCookies", Map.of());
        driver.executeCdpCommand("Storage.setCookies", Map.of("cookies", kept));
    }

    @Override
    public String text(String selector) {
        return (String) driver.executeScript("return document.querySelector(arguments[0]).innerText", selector);
    }

    @Override
    public void activate(String text) {
        activate("innerText", text);
    }

    /** Follows the link or presses the button with this label, if its text is ambiguous. */
    void activateLabelled(String label) {
        activate("ariaLabel", label);
    }

    private void activate(String property, String value) {
        tabTo(property, value);
        leaveBy(() -> press(Keys.ENTER));
    }

    /** The page's own timer clicks again, since the driver would wait for the first click's answer. */
    void doubleClick(String selector, Duration gap) {
        leaveBy(() -> driver.executeScript("""
                const button = document.querySelector(arguments[0]);
                button.click();
                setTimeout(() => button.click(), arguments[1]);
                """, selector, gap.toMillis()));
    }

    void back() {
        driver.navigate().back();
    }

    private void leaveBy(Runnable step) {
        driver.executeScript("window.left = true");
        step.run();
        await().atMost(ServerContract.TIMEOUT)
                .ignoreExceptionsInstanceOf(WebDriverException.class)
                .until(() -> holds("!window.left && document.readyState === 'complete'"));
    }

    @Override
    public void type(String field, String text) {
        tabTo("name", field);
        driver.switchTo().activeElement().sendKeys(Keys.chord(Keys.CONTROL, "a"), text);
    }

    void toggle(String id) {
        tabTo("id", id);
        press(Keys.SPACE);
    }

    @Override
    public void select(String label) {
        tabTo("ariaLabel", label);
        press(Keys.SPACE);
    }

    /** Opens or closes the first disclosure with this summary. */
    void expand(String summary) {
        tabTo("innerText", summary);
        press(Keys.ENTER);
    }

    /** Evaluates an expression that yields an array. */
    List<String> strings(String expression, Object... arguments) {
        return ((List<?>) driver.executeScript("return " + expression, arguments))
                .stream().map(String::valueOf).toList();
    }

    /** The texts of the badges that have the colour of success. */
    List<String> greenTexts() {
        return strings("""
                [...document.querySelectorAll('.badge')].filter(badge => {
                  const style = getComputedStyle(badge);
                  return style.getPropertyValue('--tone') === style.getPropertyValue('--ok');
                }).map(badge => badge.innerText)
                """);
    }

    private void tabTo(String property, String value) {
        for (int tabs = 0; !holds("document.activeElement[arguments[0]] === arguments[1]", property, value); tabs++) {
            assertThat(tabs)
                    .as(() -> "Tabs to reach '" + value + "' in: " + text("body"))
                    .isLessThan(MAX_TABS);
            press(Keys.TAB);
        }
    }

    private void press(Keys key) {
        new org.openqa.selenium.interactions.Actions(driver).sendKeys(key).perform();
    }

    boolean holds(String condition, Object... arguments) {
        return (Boolean) driver.executeScript("return " + condition, arguments);
    }

    /** Checks the page on a dark phone and a light desktop, and saves both in target/screenshots. */
    void check(String name) throws IOException {
        driver.executeScript(Resources.text("/axe.min.js"));
        check(name, 360, "dark");
        check(name, 1200, "light");
        assertThat(driver.manage().logs().get("browser"))
                .map(LogEntry::getMessage)
                .as("Script and CSP errors")
                .allMatch(message -> message.contains("status of 403"));
    }

    private void check(String name, int width, String scheme) throws IOException {
        resize(width, 780);
        resize(width, ((Number) driver.executeScript("return document.documentElement.scrollHeight")).intValue());
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
        Object violations = driver.executeScript("""
                return axe.run().then(result => result.violations.map(found => found.id + ': ' + found.nodes[0].html))
                """);
        save(name + "-" + scheme);
        assertThat((List<?>) violations).as("axe on %s, %s", name, scheme).isEmpty();
        assertThat(holds("document.documentElement.scrollWidth <= innerWidth"))
                .as("%s fits %s px", name, width)
                .isTrue();
    }

    /** Checks that nothing needs sideways scrolling at 390 pixels, not even within a table, and saves a screenshot. */
    void checkOnAPhone(String name) throws IOException {
        resize(390, 780);
        resize(390, ((Number) driver.executeScript("return document.documentElement.scrollHeight")).intValue());
        // The charts adapt at the next frame.
        driver.executeScript("return new Promise(resolve => requestAnimationFrame(() => resolve()))");
        save(name + "-phone");
        assertThat(strings("""
                        [...document.querySelectorAll('body :is(a, button, input, select, textarea, th, td, dd, pre, p)')]
                          .filter(element => element.getBoundingClientRect().right > innerWidth)
                          .map(element => element.innerText || element.name)
                        """)).as("What is off the screen on %s", name).isEmpty();
    }

    void save(String name) throws IOException {
        Files.write(
                Files.createDirectories(Path.of("target/screenshots")).resolve(name + ".png"),
                driver.getScreenshotAs(OutputType.BYTES));
    }

    void resize(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    @Override
    public void close() {
        driver.quit();
    }
}
