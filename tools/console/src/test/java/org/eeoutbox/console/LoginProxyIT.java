package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.WebDriverException;

/** A proxy's session ends while a page is open. {@link SingleSignOnContract} has the servers' own logins. Needs Chromium. */
@NullMarked
class LoginProxyIT extends EmbeddedConsole {

    @AutoClose
    private final LoginProxy proxy = new LoginProxy();

    @AutoClose
    private final Browser browser = new Browser();

    @Test
    void aSearchContinuesAfterTheLogin() {
        open("audit");
        browser.type("id", Tables.POISON.toString());
        proxy.endSession();

        browser.activate("Find");
        logIn();

        assertThat(browser.strings("[location.pathname + location.search]"))
                .containsExactly("/shop/ops/event/id=" + Tables.POISON);
    }

    @Test
    void anActionRunsOnlyWhenItIsConfirmedAgainAfterTheLogin() {
        fillInPause();
        proxy.endSession();

        browser.activate("Pause");
        logIn();

        assertThat(TABLES.audited()).isEmpty();
        browser.type("reason", "OPS-1");
        browser.activate("Pause");
        assertThat(TABLES.audited()).containsExactly("pause");
    }

    @Test
    void anActionsFormIgnoresTheParametersThatTheLoginAppends() {
        proxy.append("code=1&state=2&session_state=3&iss=4");
        proxy.endSession();

        open(pause());
        logIn();

        assertThat(browser.text("h1")).isEqualTo("Pause");
        browser.type("reason", "OPS-1");
        browser.activate("Pause");
        assertThat(TABLES.audited()).containsExactly("pause");
    }

    @Test
    void aSelectionThatTheLoginHasLostLeadsBackToTheList() {
        open("events?state=quarantined");
        browser.select(browser.strings("[document.querySelector('[name=ids]').ariaLabel]")
                .get(0));
        browser.type("reason", "OPS-1");
        proxy.endSession();

        browser.activate("Discard selected");
        logIn();

        assertThat(browser.text("h1")).isEqualTo("Events");
        assertThat(browser.holds("!!document.querySelector('[type=checkbox][name=ids]')"))
                .isTrue();
        assertThat(TABLES.audited()).isEmpty();
    }

    @Test
    void aPostThatReturnsFromTheOtherOriginFailsTheCsrfCheck() {
        fillInPause();
        proxy.renewSessionsSilently();
        proxy.endSession();

        browser.activate("Pause");

        assertThat(browser.text("main")).contains("the request came from another origin");
        assertThat(TABLES.audited()).isEmpty();
    }

    @Test
    void theOverviewsRefreshLeadsToTheLogin() {
        open("");
        proxy.endSession();

        logIn();

        assertThat(browser.holds("!!document.getElementById('live') && document.getElementById('stale').hidden"))
                .isTrue();
    }

    private void open(String page) {
        browser.open(proxy.console().resolve(page));
    }

    private static String pause() {
        return "pause?" + valid(OperatorAction.PAUSE).only("channel").query();
    }

    private void fillInPause() {
        open(pause());
        browser.type("reason", "OPS-1");
    }

    private void logIn() {
        await("the login page")
                .atMost(ServerContract.TIMEOUT)
                .ignoreExceptionsInstanceOf(WebDriverException.class)
                .until(() -> browser.holds(
                        "location.origin === arguments[0] && document.readyState === 'complete'", proxy.loginOrigin()));
        browser.activate(LoginProxy.LOGIN_BUTTON);
    }
}
