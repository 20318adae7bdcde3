package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URLEncoder;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A page's address, which has its parameters in the path: {@code events/state=waiting/channel=orders}.
 *
 * <p>A query does not survive a login. Soteria and Elytron return to the path alone, and Soteria takes {@code state} for the
 * provider's response. Behind a security constraint the console never sees the first request, so it could not remember the query
 * either. In the path, {@code ~} takes the place of {@code %}, because servers reject an encoded slash there.
 *
 * @param base the console's root, without a slash at its end
 * @param page empty for the overview
 * @param inPath the parameters, each as in a query
 * @param inQuery those of a GET form, of an address typed by hand, or of a login's response
 */
@NullMarked
record PageAddress(String base, String page, List<String> inPath, List<String> inQuery) {

    private static final Pattern LINK = Pattern.compile("( (?:href|action|formaction)=\")(/[^\"?]*)\\?([^\"]*)");
    private static final Pattern UNSAFE = Pattern.compile("[^\\w=%-]");
    private static final Pattern APPENDED_BY_LOGIN = Pattern.compile("(session_state|iss)=.*");
    private static final Pattern LOGIN_RESPONSE = Pattern.compile("(code|error|state)=.*");

    static PageAddress of(HttpServletRequest request) {
        String[] path = Objects.requireNonNullElse(request.getPathInfo(), "/")
                .substring(1)
                .split("/", 2);
        List<String> sent = split(unwrapped(request).getQueryString(), "&");
        return new PageAddress(
                request.getServletContext().getContextPath() + request.getServletPath(),
                path[0],
                path.length < 2 ? List.of() : split(path[1].replace('~', '%'), "/"),
                isLoginResponse(sent) ? sent : split(request.getQueryString(), "&"));
    }

    /** After a login, Soteria's wrapper shows the interrupted request, and hides what is in the browser's address bar. */
    private static HttpServletRequest unwrapped(HttpServletRequest request) {
        ServletRequest inner = request;
        while (inner instanceof ServletRequestWrapper wrapper) {
            inner = wrapper.getRequest();
        }
        return inner instanceof HttpServletRequest http ? http : request;
    }

    /** Moves the query of each link and form into its path. The templates escape quotes, so no user's text can match. */
    static String rewriteLinks(String html) {
        return LINK.matcher(html).replaceAll(link -> {
            String query = link.group(3).replace("&#x3D;", "=").replace("&amp;", "&");
            return Matcher.quoteReplacement(link.group(1) + format(link.group(2), query));
        });
    }

    /** Appends the parameters of a query to a page's path. */
    static String format(String path, String query) {
        String segments = split(query, "&").stream().map(PageAddress::segment).collect(joining());
        return path.endsWith("/") && !segments.isEmpty() ? path + Query.OVERVIEW.path() + segments : path + segments;
    }

    /** Always has an equals sign, so that it cannot be {@code ..}. */
    private static String segment(String parameter) {
        String escaped = UNSAFE.matcher(parameter).replaceAll(unsafe -> switch (unsafe.group()) {
            case "+" -> "%20";
            case "." -> "%2E"; // Proxies and firewalls would take the path's end for a file's extension.
            default -> URLEncoder.encode(unsafe.group(), UTF_8);
        });
        return "/" + escaped.replace('%', '~') + (escaped.contains("=") ? "" : "=");
    }

    private static List<String> split(@Nullable String text, String separator) {
        return Stream.of(Objects.requireNonNullElse(text, "").split(separator))
                .filter(part -> !part.isEmpty())
                .toList();
    }

    private static boolean isLoginResponse(List<String> query) {
        return query.stream().anyMatch(parameter -> parameter.startsWith("code=") || parameter.startsWith("error="));
    }

    /** Whether an OpenID provider has sent the browser here. The mechanism must see that request unchanged. */
    boolean isLoginResponse() {
        return isLoginResponse(inQuery);
    }

    /** The console's own parameters, as a query. Unknown ones stay, since they could be a misspelt filter. */
    String parameters() {
        boolean afterLogin = isLoginResponse();
        Stream<String> own = afterLogin && !inPath.isEmpty()
                ? Stream.empty()
                : inQuery.stream()
                        .filter(APPENDED_BY_LOGIN.asMatchPredicate().negate())
                        .filter(parameter -> !afterLogin
                                || !LOGIN_RESPONSE.matcher(parameter).matches());
        return Stream.concat(inPath.stream(), own).collect(joining("&"));
    }

    PageAddress without(String parameter) {
        return new PageAddress(
                base,
                page,
                inPath.stream().filter(other -> !other.equals(parameter)).toList(),
                inQuery);
    }

    /** Whether it has a query that belongs into the path. An unknown page or too long a query gets its error instead. */
    boolean hasMovableQuery() {
        return !inQuery.isEmpty()
                && (page.isEmpty() || ConsoleRoute.all().map(ConsoleRoute::path).anyMatch(page::equals))
                && parameters().length() <= RequestReader.MAX_QUERY;
    }

    /** The address for a GET, which leaves out a form's empty fields. */
    String location() {
        return location(parameters().replaceAll("(^|&)[^&=]*=(?=&|$)", ""));
    }

    String location(String query) {
        return format(base + "/" + page, query);
    }
}
