package dev.rappel.e2e.etcd.containers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The manual's table of what works for which kind of member. */
final class SupportTable {

    private static final Path PAGE = Path.of("../../docs/reference/etcd-support.md");
    private static final Pattern NAME = Pattern.compile("`([\\w.-]+)`");

    enum Column {
        UNIT,
        POD,
        CONTAINER
    }

    /** @param job the name of a playbook, or {@code rehearse} */
    record Cell(String job, String text) {

        boolean isRefused() {
            return text.startsWith("no: ");
        }

        /** Returns the part of the cell that the refusal must name. */
        String alternative() {
            return text.replaceFirst("^no: ", "").replaceFirst("\\. .*", "").replace("`", "");
        }
    }

    private SupportTable() {}

    static List<Cell> cells(Column column) throws IOException {
        return Files.readAllLines(PAGE).stream()
                .filter(line -> line.startsWith("| `"))
                .map(line -> line.split("\\|", -1))
                .flatMap(row -> NAME.matcher(row[1])
                        .results()
                        .map(name -> new Cell(
                                name.group(1), row[2 + List.of(Column.values()).indexOf(column)].strip())))
                .toList();
    }

    static String text() throws IOException {
        return Files.readString(PAGE);
    }
}
