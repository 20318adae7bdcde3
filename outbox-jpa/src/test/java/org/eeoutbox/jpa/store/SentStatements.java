package org.eeoutbox.jpa.store;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/** Records what is sent through data sources, including the statements that drivers make of transactions. */
final class SentStatements {

    private final List<String> texts = new ArrayList<>();

    DataSource through(DataSource source) {
        return recording(DataSource.class, source);
    }

    /** Those since the last call. */
    List<String> take() {
        List<String> taken = List.copyOf(texts);
        texts.clear();
        return taken;
    }

    private <T> T recording(Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    switch (method.getName()) {
                        case "prepareStatement", "execute" -> texts.add(String.valueOf(arguments[0]));
                        case "commit", "rollback" -> texts.addAll(List.of("begin", method.getName()));
                        case "getTransactionIsolation", "setTransactionIsolation" -> texts.add(method.getName());
                        default -> {}
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        Class<?> returned = method.getReturnType();
                        return returned == Connection.class || returned == Statement.class
                                ? recording(returned, result)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
