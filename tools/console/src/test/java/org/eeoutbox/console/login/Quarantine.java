package org.eeoutbox.console.login;

import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** Lists the aggregates of the quarantined events, without a login. A POST first restores those of the orders 1 to 8. */
@WebServlet("/quarantine")
public class Quarantine extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private static final String RESTORE = """
            DELETE FROM outbox_quarantine;
            DELETE FROM outbox_audit;
            MERGE INTO outbox_channel (channel, shards) KEY (channel) VALUES ('orders', 1);
            MERGE INTO outbox_shard (channel, shard) KEY (channel, shard) VALUES ('orders', 0);
            INSERT INTO outbox_quarantine (channel, aggregatetype, aggregateid, type, id, payload, headers, shard, position,
                schema_version, content_type, occurred_at, quarantined_at, attempts, error_kind, error)
            SELECT 'orders', 'order', X, 'placed/' || X, RANDOM_UUID(), X'7b7d', '{}', 0, X,
                1, 'application/json', NOW(), NOW(), 5, 'Timeout', 'No answer.' FROM SYSTEM_RANGE(1, 8)
            """;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        try (Connection connection = InitialContext.<DataSource>doLookup("java:comp/DefaultDataSource")
                        .getConnection();
                Statement statement = connection.createStatement()) {
            if (request.getMethod().equals("POST")) {
                statement.execute(RESTORE);
            }
            try (ResultSet rows = statement.executeQuery("SELECT aggregateid FROM outbox_quarantine ORDER BY 1")) {
                while (rows.next()) {
                    response.getWriter().print(rows.getString(1));
                }
            }
        } catch (NamingException | SQLException e) {
            throw new ServletException(e);
        }
    }
}
