package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Cross-site request protection that needs no session, so that any node can serve any request. */
final class Csrf {

    static final String FIELD = "csrf";
    static final String HEADER = "X-Requested-By";

    private static final SecureRandom RANDOM = new SecureRandom();

    private Csrf() {}

    /** The token for forms, which must match a cookie that other sites cannot read. */
    static String token(Exchange exchange) {
        return cookie(exchange.request).orElseGet(() -> {
            byte[] random = new byte[32];
            RANDOM.nextBytes(random);
            String token = HexFormat.of().formatHex(random);
            exchange.setCookie(cookieName(exchange.request) + "=" + token);
            return token;
        });
    }

    static boolean hasCookie(HttpServletRequest request) {
        return cookie(request).isPresent();
    }

    static void checkForm(HttpServletRequest request, @Nullable String token) {
        checkOrigin(request);
        if (token == null
                || cookie(request)
                        .filter(expected -> MessageDigest.isEqual(expected.getBytes(UTF_8), token.getBytes(UTF_8)))
                        .isEmpty()) {
            throw new HttpError(
                    403, "The CSRF token is missing or wrong. Allow cookies, reload the form and try again.");
        }
    }

    /** A page on another origin cannot add a header without a CORS preflight, which the console never grants. */
    static void checkApi(HttpServletRequest request) {
        checkOrigin(request);
        if (request.getHeader(HEADER) == null) {
            throw new HttpError(403, "CSRF protection: send the header " + HEADER + " with any value.");
        }
    }

    /** Holds even if a sibling domain sets cookies, or the application's own filter grants every preflight. */
    private static void checkOrigin(HttpServletRequest request) {
        String site = request.getHeader("Sec-Fetch-Site");
        if (site != null && !site.equals("same-origin")) {
            throw new HttpError(
                    403, "CSRF protection: the request came from another origin. Use the console's own form.");
        }
    }

    private static Optional<String> cookie(HttpServletRequest request) {
        return Stream.ofNullable(request.getCookies())
                .flatMap(Arrays::stream)
                .filter(cookie -> cookie.getName().equals(cookieName(request)))
                .map(Cookie::getValue)
                .filter(value -> value != null && value.matches("[0-9a-f]{64}"))
                .findFirst();
    }

    private static String cookieName(HttpServletRequest request) {
        return request.isSecure() ? "__Host-outbox-csrf" : "outbox-csrf";
    }
}
