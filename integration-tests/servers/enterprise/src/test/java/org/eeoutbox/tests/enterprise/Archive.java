package org.eeoutbox.tests.enterprise;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** An EAR, WAR or jar in memory, for deriving other layouts from the example. */
final class Archive {
    private final Map<String, byte[]> entries = new LinkedHashMap<>();

    static Archive read(Path file) throws IOException {
        return of(Files.readAllBytes(file));
    }

    private static Archive of(byte[] bytes) {
        Archive archive = new Archive();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                archive.entries.put(entry.getName(), zip.readAllBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return archive;
    }

    Archive with(String name, byte[] content) {
        for (int slash = name.indexOf('/'); slash > 0; slash = name.indexOf('/', slash + 1)) {
            entries.putIfAbsent(name.substring(0, slash + 1), new byte[0]);
        }
        entries.put(name, content);
        return this;
    }

    Archive with(String name, String text) {
        return with(name, text.getBytes(StandardCharsets.UTF_8));
    }

    Archive withClass(String directory, Class<?> type) {
        String name = type.getName().replace('.', '/') + ".class";
        try (InputStream in = type.getResourceAsStream("/" + name)) {
            return with(directory + name, in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes the entries that match a pattern, and returns them. */
    Map<String, byte[]> take(String pattern) {
        Map<String, byte[]> taken = new LinkedHashMap<>(entries);
        taken.keySet().removeIf(name -> !name.matches(pattern));
        entries.keySet().removeAll(taken.keySet());
        return taken;
    }

    Archive without(String pattern) {
        take(pattern);
        return this;
    }

    Archive text(String name, UnaryOperator<String> change) {
        return with(name, change.apply(new String(entries.get(name), StandardCharsets.UTF_8)));
    }

    Archive module(String name, Consumer<Archive> change) {
        Archive module = entries.containsKey(name) ? of(entries.get(name)) : new Archive();
        change.accept(module);
        return with(name, module.bytes());
    }

    byte[] bytes() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setLevel(1);
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
