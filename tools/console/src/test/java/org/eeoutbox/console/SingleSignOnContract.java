package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.eeoutbox.lab.AppServer;
import org.eeoutbox.lab.MockOidcProvider;
import org.eeoutbox.operations.OutboxOperations;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An operator's session ends, and a server's own mechanism leads through the login and back to the console. */
@NullMarked
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SingleSignOnContract {

    private static final String ALL_ORDERS = "12345678";
    private static final String ALL_BUT_THE_THIRD = "1245678";

    @AutoClose
    private MockOidcProvider provider;

    @AutoClose
    private AppServer server;

    @AutoClose
    private Visitor operator;

    abstract List<LoginWar> logins();

    abstract AppServer start(Path directory, List<Path> wars) throws IOException;

    Visitor visitor() {
        return new Browser();
    }

    @BeforeAll
    void startAll(@TempDir Path directory) throws IOException, GeneralSecurityException {
        provider = new MockOidcProvider(OutboxOperations.ROLE).asking();
        List<Path> wars = new ArrayList<>();
        for (LoginWar login : logins()) {
            wars.add(login.build(directory, provider));
        }
        server = start(directory, wars);
        operator = visitor();
    }

    @ParameterizedTest
    @MethodSource("logins")
    void aBulkActionKeepsItsFilter(LoginWar login) {
        begin(login, "events");
        operator.type("type", "placed/3");
        operator.activate("Search");
        endSession();

        operator.activate("Discard all matches");
        logIn();

        preview();
        operator.activate("Discard all");
        assertThat(quarantined(login)).isEqualTo(ALL_BUT_THE_THIRD);
    }

    @ParameterizedTest
    @MethodSource("logins")
    void aLinkLeadsToItsListOrEvent(LoginWar login) {
        begin(login, "");
        endSession();
        operator.activate("8");
        logIn();
        assertThat(operator.text("body")).contains("placed/3");

        endSession();
        operator.activate("placed/3");
        logIn();
        assertThat(operator.text("main")).contains("placed/3", "No answer.").doesNotContain("placed/4");
    }

    @ParameterizedTest
    @MethodSource("loginsThatTakeEmptyParameters")
    void theFilterFormLeadsToTheLogin(LoginWar login) {
        begin(login, "events");
        endSession();

        operator.activate("Search");
        logIn();

        assertThat(operator.text("body")).contains("placed/3");
    }

    @ParameterizedTest
    @MethodSource("loginsThatPassStateToTheConsole")
    void anAddressWithAQueryLeadsToItsList(LoginWar login) {
        endSession();

        operator.open(console(login).resolve("events?state=waiting"));
        logIn();

        assertThat(operator.text("body")).contains("No waiting events match");
    }

    @ParameterizedTest
    @MethodSource("logins")
    void aFormThatWasSubmittedWithoutASessionIsShownAgain(LoginWar login) {
        begin(login, "events?type=placed%2F3");
        operator.activate("placed/3");
        operator.activate("Discard");
        operator.type("reason", "OPS-1");
        endSession();

        operator.activate("Discard");
        logIn();

        assertThat(quarantined(login)).isEqualTo(ALL_ORDERS);
        assertThat(operator.text("body")).contains("This cannot be undone");
        operator.type("reason", "OPS-1");
        operator.activate("Discard");
        assertThat(quarantined(login)).isEqualTo(ALL_BUT_THE_THIRD);
    }

    @ParameterizedTest
    @MethodSource("logins")
    void aPreviewThatWasConfirmedWithoutASessionStartsAgain(LoginWar login) {
        begin(login, "discard-all?aggregateId=3");
        preview();
        endSession();

        operator.activate("Discard all");
        logIn();

        assertThat(quarantined(login)).isEqualTo(ALL_ORDERS);
        preview();
        operator.activate("Discard all");
        assertThat(quarantined(login)).isEqualTo(ALL_BUT_THE_THIRD);
    }

    @ParameterizedTest
    @MethodSource("logins")
    void aSelectionThatWasSubmittedWithoutASessionLeadsBackToTheList(LoginWar login) {
        begin(login, "events?aggregateId=3");
        operator.select("Select placed/3 of order 3");
        operator.type("reason", "OPS-1");
        endSession();

        operator.activate("Discard selected");
        logIn();

        assertThat(operator.text("body")).contains("Discard all matches");
        assertThat(quarantined(login)).isEqualTo(ALL_ORDERS);
    }

    @ParameterizedTest
    @MethodSource("logins")
    void thePageToWhichTheLoginHasLedCanBeReloaded(LoginWar login) {
        begin(login, "");
        assertThat(operator.text("body")).contains("8 quarantined events");
        endSession();

        operator.reload();
        logIn();

        assertThat(operator.text("body")).contains("8 quarantined events");
    }

    List<LoginWar> loginsThatTakeEmptyParameters() {
        return logins();
    }

    List<LoginWar> loginsThatPassStateToTheConsole() {
        return logins().stream().filter(login -> !login.hasConstraint()).toList();
    }

    /** Logs in at the overview, which creates the tables, and opens a page. Eight events are quarantined then. */
    private void begin(LoginWar login, String page) {
        endSession();
        operator.open(console(login));
        logIn();
        assertThat(operator.text("body")).contains("Audit log");
        Client anonymous = new Client(console(login), "");
        assertThat(anonymous.send(anonymous.form("../quarantine", Map.of())).body())
                .isEqualTo(ALL_ORDERS);
        if (page.isEmpty()) {
            operator.reload();
        } else {
            operator.open(console(login).resolve(page));
        }
    }

    private void endSession() {
        operator.keepOnlyCookie("outbox-csrf");
    }

    private void logIn() {
        operator.activate("Log in");
    }

    private void preview() {
        operator.type("reason", "OPS-1");
        operator.activate("Preview");
    }

    private String quarantined(LoginWar login) {
        return new Client(console(login), "").get("../quarantine").body();
    }

    private URI console(LoginWar login) {
        return server.uri().resolve(login.contextRoot() + "/outbox-console/");
    }
}
