package dev.rappel.modules.etcd.format.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Reads tab-separated tables from resources. */
public final class ResourceTable {
    private ResourceTable() {}

    static List<String[]> rows(String name, int columns) {
        return rows(ResourceTable.class, name, columns);
    }

    /** Reads a table in the package of the given class. */
    public static List<String[]> rows(Class<?> owner, String name, int columns) {
        try (InputStream in = owner.getResourceAsStream(name)) {
            return new String(
                            Optional.ofNullable(in)
                                    .orElseThrow(() -> new IllegalArgumentException(name))
                                    .readAllBytes(),
                            StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> columns(name, line, columns))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String[] columns(String name, String line, int columns) {
        String[] row = line.split("\t", -1);
        if (row.length != columns) {
            throw new IllegalStateException(name + " does not have " + columns + " columns: " + line);
        }
        return row;
    }
}
