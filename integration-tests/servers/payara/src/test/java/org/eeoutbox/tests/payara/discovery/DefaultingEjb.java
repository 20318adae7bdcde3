package org.eeoutbox.tests.payara.discovery;

import jakarta.ejb.Stateless;
import org.jspecify.annotations.NullMarked;

/** Payara would call its consumer past all interceptors. */
@NullMarked
@Stateless
public class DefaultingEjb implements DefaultConsumer {}
