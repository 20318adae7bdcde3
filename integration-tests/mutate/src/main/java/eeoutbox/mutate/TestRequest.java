package eeoutbox.mutate;

import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks a {@link MutantWorker} to run the tests with these JUnit ids, and to interrupt one that exceeds the limit. */
record TestRequest(List<String> tests, @Nullable MutantCode mutant, long limitMillis) implements Serializable {}
