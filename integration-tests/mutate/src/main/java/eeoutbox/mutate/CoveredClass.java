package eeoutbox.mutate;

import java.io.Serializable;
import java.util.BitSet;
import java.util.List;

/**
 * What the passing tests of a test class executed.
 *
 * @param setupMillis the time that the class took outside its tests
 */
record CoveredClass(String name, long setupMillis, List<CoveringTest> tests) implements Serializable {

    /** A test method with all its invocations, or a class whose methods have an order. The id is JUnit's. */
    record CoveringTest(String id, long millis, BitSet lines) implements Serializable {}

    String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
