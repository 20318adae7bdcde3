package com.example.mail;

import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Lacks a scope. It is not in the outbox's packages, since jars with those are not searched. */
public class LoneMailer {
    @Incoming("orders")
    public void on(String event) {}
}
