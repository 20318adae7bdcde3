package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.serverdefaults.QuarkusShop.eventually;

import java.io.File;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/** Follows docs/topics/quarkus.md to a repaired event, in the installed Chromium. */
@NullMarked
class QuarkusBrowserIT {

    @AutoClose("quit")
    private final ChromeDriver browser = new ChromeDriver(
            new ChromeDriverService.Builder()
                    .usingDriverExecutable(
                            new File(System.getProperty("outbox.tests.chromedriver", "/usr/bin/chromedriver")))
                    .withTimeout(Duration.ofMinutes(2))
                    .build(),
            new ChromeOptions()
                    .setBinary(System.getProperty("outbox.tests.chromium", "/usr/bin/chromium"))
                    .addArguments(
                            "--headless",
                            "--no-sandbox",
                            "--disable-gpu",
                            "--disable-dev-shm-usage",
                            "--no-proxy-server",
                            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"));

    @Test
    void inDevModeWithoutALogin() throws IOException {
        try (QuarkusProcess dev = QuarkusProcess.inDevMode(QuarkusProject.copyOf(QuarkusProject.EXAMPLE))) {
            assertThat(dev.get("q/dev-ui/devui-data.js").body()).contains("\"/outbox-console/\"");
            browser.get(dev.uri() + "outbox-console/");

            repairAnOrder(dev, "developer");
        }
    }

    @Test
    void inThePackagedApplicationAsAnOperator() throws IOException, SQLException {
        try (QuarkusService service = new QuarkusService();
                QuarkusProcess application = service.start("outbox.consumer.attempts.max=2")) {
            String console = application.uri() + "outbox-console/";
            browser.get(console.replace("://", "://" + QuarkusService.OPERATOR + "@"));
            browser.get(console);

            repairAnOrder(application, "admin");
        }
    }

    private void repairAnOrder(QuarkusProcess application, String actor) {
        application.post("orders", "total=99999999999");
        eventually().until(() -> {
            click("Quarantine");
            return text().contains("Show events");
        });
        click("Show events");
        follow(By.cssSelector("main a[href*='/event/']"));
        click("Repair");
        browser.findElement(By.name("reason")).sendKeys("Wrong total");
        click("Open editor");
        WebElement payload = browser.findElement(By.name("payload"));
        String repaired = payload.getText().replace("99999999999", "99");
        payload.clear();
        payload.sendKeys(repaired);
        click("Preview repair");
        click("Save repair");
        click("Retry now");

        eventually()
                .untilAsserted(() ->
                        assertThat(application.get("orders/invoices").body()).containsOnlyOnce("\"total\":99.00"));
        click("Audit log");
        assertThat(text()).contains(actor, "Wrong total");
    }

    private void click(String label) {
        follow(By.xpath("//*[self::a or self::button][normalize-space(text()) = '" + label + "']"));
    }

    private void follow(By element) {
        browser.executeScript("window.left = true");
        browser.findElement(element).click();
        eventually()
                .ignoreExceptionsInstanceOf(WebDriverException.class)
                .until(() -> Boolean.TRUE.equals(
                        browser.executeScript("return !window.left && document.readyState === 'complete'")));
    }

    private String text() {
        return browser.findElement(By.tagName("main")).getText();
    }
}
