package org.eeoutbox.tests.backlog.app;

/**
 * An event. Each backlog has aggregates of its own.
 *
 * @param number counts the events of an aggregate, from 1
 * @param padding makes the event larger
 */
public record Step(String backlog, int aggregate, int number, String padding) {}
