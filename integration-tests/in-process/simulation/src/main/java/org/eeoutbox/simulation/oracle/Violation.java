package org.eeoutbox.simulation.oracle;

/**
 * A broken promise.
 *
 * @param promise its number, as in the simulation's README.md
 * @param aggregate whose history shows it; empty if it is not about one
 */
public record Violation(int promise, String aggregate, String text) {

    @Override
    public String toString() {
        return "promise " + promise + ": " + text;
    }
}
