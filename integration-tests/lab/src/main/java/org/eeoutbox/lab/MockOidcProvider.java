package org.eeoutbox.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** An OpenID provider on the loopback interface, for the client {@code shop} and the user {@code vera}. Serves one login at a time. */
@NullMarked
public final class MockOidcProvider implements AutoCloseable {

    private final KeyPair keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
    private final HttpServer server = HttpServer.create(new InetSocketAddress("localhost", Ports.choose(0)), 0);
    private volatile String nonce = "";
    private volatile boolean asks;

    /** Starts a provider that logs every browser in with a role, without asking. */
    public MockOidcProvider(String role) throws IOException, GeneralSecurityException {
        serve("/.well-known/openid-configuration", () -> """
                {"issuer":"%1$s","authorization_endpoint":"%1$s/login","token_endpoint":"%1$s/token",
                 "userinfo_endpoint":"%1$s/user","jwks_uri":"%1$s/keys","scopes_supported":["openid","email","profile"],
                 "response_types_supported":["code"],"subject_types_supported":["public"],
                 "id_token_signing_alg_values_supported":["RS256"]}
                """.formatted(url()));
        serve("/keys", () -> """
                {"keys":[{"kty":"RSA","kid":"1","use":"sig","alg":"RS256","e":"AQAB","n":"%s"}]}
                """.formatted(
                        encode(((RSAPublicKey) keys.getPublic()).getModulus().toByteArray())));
        serve("/token", () -> """
                {"token_type":"Bearer","expires_in":3600,"id_token":"%1$s","access_token":"%1$s"}
                """.formatted(token(role)));
        serve("/user", () -> claims(role));
        server.createContext("/login", this::logIn);
        server.start();
    }

    /** Shows a page with the button "Log in" before each login. */
    public MockOidcProvider asking() {
        asks = true;
        return this;
    }

    /** The issuer, without a slash at its end. */
    public String url() {
        return "http://localhost:" + server.getAddress().getPort();
    }

    /** A signed token with a role. */
    public String token(String role) {
        String signed = encode("{\"alg\":\"RS256\",\"kid\":\"1\"}".getBytes(UTF_8)) + "."
                + encode(claims(role).getBytes(UTF_8));
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(keys.getPrivate());
            signature.update(signed.getBytes(UTF_8));
            return signed + "." + encode(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Cannot sign a token", e);
        }
    }

    private String claims(String role) {
        long now = Instant.now().getEpochSecond();
        return """
                {"iss":"%1$s","aud":"shop","sub":"vera","preferred_username":"vera","groups":["%2$s"],
                 "realm_access":{"roles":["%2$s"]},"iat":%3$s,"exp":%4$s%5$s}
                """.formatted(url(), role, now, now + 3600, nonce.isEmpty() ? "" : ",\"nonce\":\"" + nonce + "\"");
    }

    private void logIn(HttpExchange exchange) throws IOException {
        if (asks && exchange.getRequestMethod().equals("GET")) {
            send(exchange, "text/html", "<main><h1>Login</h1><form method=post><button>Log in</button></form></main>");
            return;
        }
        nonce = parameter(exchange, "nonce");
        String callback = parameter(exchange, "redirect_uri");
        String state = URLEncoder.encode(parameter(exchange, "state"), UTF_8);
        exchange.getResponseHeaders()
                .set("Location", callback + (callback.contains("?") ? "&" : "?") + "code=1&state=" + state);
        exchange.sendResponseHeaders(302, -1);
        exchange.close();
    }

    private void serve(String path, Supplier<String> json) {
        server.createContext(path, exchange -> send(exchange, "application/json", json.get()));
    }

    private static void send(HttpExchange exchange, String type, String text) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(text.getBytes(UTF_8));
        exchange.close();
    }

    private static String parameter(HttpExchange exchange, String name) {
        return Pattern.compile("(?:^|&)" + name + "=([^&]*)")
                .matcher(exchange.getRequestURI().getRawQuery())
                .results()
                .map(found -> URLDecoder.decode(found.group(1), UTF_8))
                .findFirst()
                .orElse("");
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
