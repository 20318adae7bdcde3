package enterprise.core;

import jakarta.ejb.ApplicationException;

@ApplicationException(rollback = true)
public class UnknownOrderException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnknownOrderException(String id) {
        super("There is no order " + id);
    }
}
