package eeoutbox.mutate;

/** A failure that the user can fix; its message says how. */
final class MutateException extends RuntimeException {

    private static final long serialVersionUID = 1;

    MutateException(String message) {
        super(message);
    }
}
