package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.AbstractList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.eeoutbox.console.Dashboard.Group;
import org.eeoutbox.operations.Count;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class NavigationTest {

    @Test
    void itsBadgesDoNotReadEveryChannel() {
        AtomicInteger reads = new AtomicInteger();
        List<Group> groups = new AbstractList<>() {
            @Override
            public Group get(int index) {
                reads.incrementAndGet();
                return new Group("c" + index, Optional.empty(), Optional.empty(), List.of(), false, false, false);
            }

            @Override
            public int size() {
                return 500;
            }
        };
        Map<String, Object> model = new HashMap<>();
        ConsoleRoute.names("base title page user storeQuery").forEach(name -> model.put(name, "x"));
        model.put("mayRead", true);
        model.put(
                "dashboard",
                new Dashboard(
                        groups,
                        new Count(1_234, false),
                        0,
                        List.of(),
                        List.of(),
                        Map.of(),
                        new StalledEvents(List.of())));

        assertThat(Templates.render("header", model)).contains(">1,234<");
        assertThat(reads).hasValue(0);
    }
}
