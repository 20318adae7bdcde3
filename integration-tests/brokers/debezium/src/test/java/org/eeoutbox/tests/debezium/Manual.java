package org.eeoutbox.tests.debezium;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.Postgres;

/** The samples of docs/topics/debezium.md, so that tests run what users copy. */
final class Manual {

    private record Request(String name, Map<String, String> config) {}

    private Manual() {}

    /** The connector's configuration, with only the database's address and credentials replaced. */
    static Map<String, String> connector(Postgres postgres) {
        try {
            Request request = new ObjectMapper().readValue(firstBlock("json"), Request.class);
            Map<String, String> config = new HashMap<>(request.config());
            config.put("name", request.name());
            config.putAll(database(postgres));
            return config;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Map<String, String> database(Postgres postgres) {
        return Map.of(
                "database.hostname", "127.0.0.1",
                "database.port", Integer.toString(postgres.port()),
                "database.user", postgres.user(),
                "database.password", postgres.password(),
                "database.dbname", "postgres");
    }

    static String firstBlock(String language) {
        return Markdown.page("docs/topics/debezium.md").code(language).get(0).strip();
    }
}
