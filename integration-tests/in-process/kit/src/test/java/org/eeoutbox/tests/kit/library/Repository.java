package org.eeoutbox.tests.kit.library;

/** A library's base class, with a parameter type that its subclasses cannot access. */
public abstract class Repository {
    private record Key(String value) {}

    public String find(String id) {
        return load(new Key(id));
    }

    private String load(Key key) {
        return "row " + key.value();
    }
}
