package org.eeoutbox.quarkus.internal;

import jakarta.inject.Qualifier;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Marks an event or a bean to which the build has redirected an observer or an injection point. */
@Qualifier
@Retention(RetentionPolicy.RUNTIME)
public @interface OutboxOnly {}
