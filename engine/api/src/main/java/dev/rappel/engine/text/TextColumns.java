package dev.rappel.engine.text;

import java.util.ArrayList;
import java.util.List;

/** Formats rows as aligned columns. The last cell of a row may have any length. */
public final class TextColumns {
    private final List<List<String>> rows = new ArrayList<>();

    public TextColumns row(String... cells) {
        rows.add(List.of(cells));
        return this;
    }

    /** Returns the rows, each indented by two spaces and terminated by a newline. */
    public String text() {
        List<Integer> widths = new ArrayList<>();
        for (List<String> row : rows) {
            for (int i = 0; i < row.size() - 1; i++) {
                if (i == widths.size()) {
                    widths.add(0);
                }
                widths.set(i, Math.max(widths.get(i), row.get(i).length()));
            }
        }
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder(" ");
            for (int i = 0; i < row.size(); i++) {
                line.append(' ').append(row.get(i));
                if (i < row.size() - 1) {
                    line.repeat(' ', widths.get(i) - row.get(i).length() + 1);
                }
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }
}
