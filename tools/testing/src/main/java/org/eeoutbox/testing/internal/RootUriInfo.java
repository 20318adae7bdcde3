package org.eeoutbox.testing.internal;

import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.UriBuilder;
import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import org.jspecify.annotations.NullMarked;

/** Describes a request for {@code http://localhost/}, so that a resource can build links when a test calls it directly. */
@NullMarked
final class RootUriInfo {
    private static final URI ROOT = URI.create("http://localhost/");

    private RootUriInfo() {}

    static UriInfo create() {
        return Proxies.of(UriInfo.class, (method, arguments) -> switch (method.getName()) {
            case "getBaseUri", "getAbsolutePath", "getRequestUri" -> ROOT;
            case "getBaseUriBuilder", "getAbsolutePathBuilder", "getRequestUriBuilder" -> UriBuilder.fromUri(ROOT);
            case "getQueryParameters", "getPathParameters" -> new MultivaluedHashMap<String, String>();
            case "getPath" -> "";
            default -> throw Proxies.unsupported(method);
        });
    }
}
