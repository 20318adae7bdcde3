package eeoutbox.mutate;

import java.io.Serializable;

/** The bytes of a class with and without a mutation of this line. The name has slashes. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record MutantCode(String className, int line, byte[] original, byte[] mutated) implements Serializable {}
