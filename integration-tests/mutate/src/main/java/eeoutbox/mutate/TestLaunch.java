package eeoutbox.mutate;

import java.io.Serializable;
import java.util.List;
import java.util.function.UnaryOperator;

/** How Maven has started a module's tests: the working directory, and the JVM's options with the system properties. */
record TestLaunch(String directory, List<String> options, List<String> classPath) implements Serializable {

    TestLaunch withPaths(UnaryOperator<String> change) {
        return new TestLaunch(
                change.apply(directory),
                options.stream().map(change).toList(),
                classPath.stream().map(change).toList());
    }
}
