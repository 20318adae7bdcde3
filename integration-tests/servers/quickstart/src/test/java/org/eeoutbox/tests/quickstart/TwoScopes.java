package org.eeoutbox.tests.quickstart;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;

/** A definition error that CDI itself finds. */
@ApplicationScoped
@RequestScoped
public class TwoScopes {}
