package org.eeoutbox.jpa.capture.formatted;

/** Has the number format of its package. */
public class OnPackage {
    public double total = 19.99;
}
