package shop;

import jakarta.transaction.TransactionalException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;

@Provider
public class FailedCommits implements ExceptionMapper<TransactionalException> {
    @Override
    public Response toResponse(TransactionalException failure) {
        System.getLogger("shop").log(System.Logger.Level.ERROR, "A commit has failed.", failure);
        return Response.serverError().build();
    }
}
