package org.eeoutbox.console;

import java.io.IOException;

/** Responds to one request, in HTML or JSON. */
interface Frontend {

    /** Serves a caller who may at least read. */
    void serve(String path) throws IOException;

    /** Reports a failure, even if part of the response has been sent. */
    void fail(HttpError error);
}
