package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import org.eeoutbox.lab.MockOidcProvider;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A service that takes bearer tokens and authenticates only on demand, with a tenant for the console's browsers. */
@NullMarked
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class QuarkusOidcIT {

    private static final String PROPERTIES = """
            quarkus.datasource.db-kind=h2
            quarkus.datasource.jdbc.url=jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1
            quarkus.hibernate-orm.schema-management.strategy=update
            outbox.schema=create
            quarkus.http.auth.proactive=false
            quarkus.oidc.console.auth-server-url=${quarkus.oidc.auth-server-url}
            quarkus.oidc.console.client-id=shop
            quarkus.oidc.console.credentials.secret=a-secret-of-at-least-32-characters
            quarkus.oidc.console.application-type=hybrid
            quarkus.oidc.console.tenant-paths=/outbox-console/*
            """;

    private final CookieManager cookies = new CookieManager();
    private final HttpClient browser = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .cookieHandler(cookies)
            .build();
    private int logStart;

    @AutoClose
    private MockOidcProvider provider;

    @AutoClose
    private QuarkusProcess application;

    @BeforeAll
    void start() throws IOException, GeneralSecurityException {
        QuarkusProject project = QuarkusProject.copyOf(QuarkusProject.EXAMPLE)
                .with(Path.of("src/test/oidc"))
                .remove("quarkus-elytron-security-properties-file", "quarkus-jdbc-postgresql", "quarkus-junit")
                .add("quarkus-oidc");
        project.write("src/main/resources/application.properties", PROPERTIES);
        project.maven("package", "-Dmaven.test.skip");
        provider = new MockOidcProvider("outbox-viewer");
        application = QuarkusProcess.start(project, List.of("quarkus.oidc.auth-server-url=" + provider.url()));
    }

    @BeforeEach
    void newVisit() throws IOException {
        cookies.getCookieStore().removeAll();
        logStart = application.logText().length();
    }

    @AfterEach
    void noRequestHasFailed() throws IOException {
        assertThat(application.logText().substring(logStart)).doesNotContainPattern("ERROR.*(undertow|ErrorHandler)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbox-console/", "outbox-console/quarantine"})
    void aBrowserLogsInAndReturnsToItsPage(String path) {
        URI page = application.uri().resolve(path);

        URI login = redirect(page);
        assertThat(login.toString()).startsWith(provider.url());
        URI callback = redirect(login);
        assertThat(redirect(callback)).isEqualTo(page);

        HttpResponse<String> response = send(HttpRequest.newBuilder(page));
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).contains("vera");
    }

    @Test
    void aLoginThatTheUserCancelsIsUnauthorized() {
        URI callback = redirect(redirect(application.uri().resolve("outbox-console/")));
        URI cancelled = URI.create(callback.toString().replace("code=1", "error=access_denied"));

        assertThat(send(HttpRequest.newBuilder(cancelled)).statusCode()).isEqualTo(401);
    }

    @ParameterizedTest
    @ValueSource(strings = {"support/causes", "support/pause"})
    void anAnonymousCallerIsAskedForAToken(String path) {
        HttpResponse<String> response = application.get(path);

        assertThat(response.statusCode()).isEqualTo(401);
        assertThat(response.headers().firstValue("WWW-Authenticate")).contains("Bearer");
    }

    @ParameterizedTest
    @CsvSource({
        "support/causes, customer, 403",
        "support/causes, outbox-viewer, 200",
        "support/pause, outbox-viewer, 403",
        "support/pause, outbox-operator, 200",
        "outbox-console/api/overview, customer, 403",
        "outbox-console/api/overview, outbox-viewer, 200"
    })
    void aTokenNeedsTheRole(String path, String role, int status) {
        assertThat(status(path, provider.token(role))).isEqualTo(status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"support/causes", "outbox-console/api/overview"})
    void anInvalidTokenIsUnauthorized(String path) {
        assertThat(status(path, "not.a.token")).isEqualTo(401);
    }

    @Test
    void theApplicationsMapperForASupertypeStillDecides() {
        HttpResponse<String> response = application.get("mapped");

        assertThat(response.statusCode()).isEqualTo(409);
        assertThat(response.body()).isEqualTo("OutboxRoleRequiredException");
    }

    private int status(String path, String token) {
        return send(HttpRequest.newBuilder(application.uri().resolve(path)).header("Authorization", "Bearer " + token))
                .statusCode();
    }

    private URI redirect(URI from) {
        HttpResponse<String> response = send(HttpRequest.newBuilder(from));
        assertThat(response.statusCode()).as("%s", from).isEqualTo(302);
        return from.resolve(response.headers().firstValue("Location").orElseThrow());
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        return browser.sendAsync(request.timeout(Duration.ofMinutes(2)).build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }
}
