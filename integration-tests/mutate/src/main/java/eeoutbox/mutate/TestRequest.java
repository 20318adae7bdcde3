package eeoutbox.mutate;

import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks a {@link MutantWorker} to run the tests with these JUnit ids. */
record TestRequest(List<String> tests, @Nullable MutantCode mutant) implements Serializable {}
