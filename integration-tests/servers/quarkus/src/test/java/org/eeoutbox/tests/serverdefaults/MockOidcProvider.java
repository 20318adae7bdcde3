package org.eeoutbox.tests.serverdefaults;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.regex.Pattern;
import org.eeoutbox.lab.Ports;
import org.jspecify.annotations.NullMarked;

/** An OpenID provider that logs every browser in as a viewer, without asking. */
@NullMarked
final class MockOidcProvider implements AutoCloseable {

    private final KeyPair keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
    private final HttpServer server = HttpServer.create(new InetSocketAddress("localhost", Ports.choose(0)), 0);

    MockOidcProvider() throws IOException, GeneralSecurityException {
        serve("/.well-known/openid-configuration", """
                {"issuer":"%1$s","authorization_endpoint":"%1$s/login","token_endpoint":"%1$s/token","jwks_uri":"%1$s/keys"}
                """.formatted(url()));
        serve("/keys", """
                {"keys":[{"kty":"RSA","kid":"1","use":"sig","e":"AQAB","n":"%s"}]}
                """.formatted(
                        encode(((RSAPublicKey) keys.getPublic()).getModulus().toByteArray())));
        serve("/token", """
                {"token_type":"Bearer","id_token":"%1$s","access_token":"%1$s"}
                """.formatted(token("outbox-viewer")));
        server.createContext("/login", exchange -> {
            String callback = parameter(exchange, "redirect_uri") + "?code=1&state=" + parameter(exchange, "state");
            exchange.getResponseHeaders().set("Location", callback);
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
        server.start();
    }

    String url() {
        return "http://localhost:" + server.getAddress().getPort();
    }

    String token(String role) throws GeneralSecurityException {
        long now = Instant.now().getEpochSecond();
        String claims = """
                {"iss":"%s","aud":"shop","sub":"vera","groups":["%s"],"iat":%s,"exp":%s}
                """.formatted(url(), role, now, now + 3600);
        String signed =
                encode("{\"alg\":\"RS256\",\"kid\":\"1\"}".getBytes(UTF_8)) + "." + encode(claims.getBytes(UTF_8));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(keys.getPrivate());
        signature.update(signed.getBytes(UTF_8));
        return signed + "." + encode(signature.sign());
    }

    private void serve(String path, String json) {
        server.createContext(path, exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(json.getBytes(UTF_8));
            exchange.close();
        });
    }

    private static String parameter(HttpExchange exchange, String name) {
        return Pattern.compile(name + "=([^&]*)")
                .matcher(exchange.getRequestURI().getRawQuery())
                .results()
                .map(found -> URLDecoder.decode(found.group(1), UTF_8))
                .findFirst()
                .orElseThrow();
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
