package org.eeoutbox.testing.internal;

import jakarta.ws.rs.SeBootstrap;
import jakarta.ws.rs.core.Application;
import jakarta.ws.rs.core.EntityPart;
import jakarta.ws.rs.core.Link;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriBuilder;
import jakarta.ws.rs.core.Variant;
import jakarta.ws.rs.ext.RuntimeDelegate;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/**
 * Names the dependency that code needs to build a REST response. The kit does not bring it, since it would conflict with the Jersey
 * or RESTEasy of a project's other tests.
 */
@NullMarked
final class MissingRestRuntime extends RuntimeDelegate {

    /** Stands in until the result is closed, unless the class path has an implementation. */
    static AutoCloseable install() {
        try {
            RuntimeDelegate.getInstance();
        } catch (RuntimeException e) {
            // Any other failure recurs when the application uses the implementation.
            if (e.getCause() instanceof ClassNotFoundException) {
                RuntimeDelegate.setInstance(new MissingRestRuntime());
                return () -> RuntimeDelegate.setInstance(null);
            }
        }
        return () -> {};
    }

    private static UnsupportedOperationException missing() {
        return new UnsupportedOperationException(
                "A Response, WebApplicationException or UriBuilder needs an implementation of"
                        + " Jakarta REST. Add org.glassfish.jersey.core:jersey-common:3.1.10 as a test dependency.");
    }

    @Override
    public UriBuilder createUriBuilder() {
        throw missing();
    }

    @Override
    public Response.ResponseBuilder createResponseBuilder() {
        throw missing();
    }

    @Override
    public Variant.VariantListBuilder createVariantListBuilder() {
        throw missing();
    }

    @Override
    public <T> T createEndpoint(Application application, Class<T> type) {
        throw missing();
    }

    @Override
    public <T> HeaderDelegate<T> createHeaderDelegate(Class<T> type) {
        throw missing();
    }

    @Override
    public Link.Builder createLinkBuilder() {
        throw missing();
    }

    @Override
    public SeBootstrap.Configuration.Builder createConfigurationBuilder() {
        throw missing();
    }

    @Override
    public CompletionStage<SeBootstrap.Instance> bootstrap(
            Application application, SeBootstrap.Configuration configuration) {
        throw missing();
    }

    @Override
    public CompletionStage<SeBootstrap.Instance> bootstrap(
            Class<? extends Application> application, SeBootstrap.Configuration configuration) {
        throw missing();
    }

    @Override
    public EntityPart.Builder createEntityPartBuilder(String name) {
        throw missing();
    }
}
