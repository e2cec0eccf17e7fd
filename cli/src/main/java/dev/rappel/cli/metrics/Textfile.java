package dev.rappel.cli.metrics;

import dev.rappel.engine.module.Gauge;
import dev.rappel.engine.platform.AtomicFile;
import dev.rappel.engine.platform.OutputFile;
import java.io.FileInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A file in Prometheus's text format, as node_exporter's textfile collector reads it. */
record Textfile(Path file) {
    private static final String SUFFIX = ".prom";
    private static final Pattern LABEL = Pattern.compile("([a-z][a-z0-9_]*)=\"((?:[^\"\\\\]|\\\\.)*+)\"");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");

    /** Returns the file's name without its suffix. */
    String name() {
        String name = String.valueOf(file.getFileName());
        return name.endsWith(SUFFIX) ? name.substring(0, name.length() - SUFFIX.length()) : name;
    }

    /** Replaces a regular file atomically. It is readable by all, because the collector runs as another user. */
    void write(List<Gauge.Sample> samples) throws IOException {
        OutputFile.of(file).replace(format(samples).getBytes(StandardCharsets.UTF_8), AtomicFile.PUBLIC);
    }

    /** The format requires each metric in one block, and each series once: its last sample counts. */
    private static String format(List<Gauge.Sample> samples) {
        SortedMap<String, List<Gauge.Sample>> byName = samples.stream()
                .collect(Collectors.groupingBy(sample -> sample.gauge().name(), TreeMap::new, Collectors.toList()));
        StringBuilder text = new StringBuilder();
        byName.forEach((name, family) -> {
            text.append(
                    "# HELP " + name + " " + escape(family.getFirst().gauge().help()) + "\n");
            text.append("# TYPE " + name + " gauge\n");
            SortedMap<String, BigDecimal> series = new TreeMap<>();
            family.forEach(sample -> series.put(format(sample.labels()), sample.value()));
            series.forEach((labels, value) -> text.append(name + labels + " " + value.toPlainString() + "\n"));
        });
        return text.toString();
    }

    /** To Prometheus, an empty label is the same as none. */
    private static String format(Map<String, String> labels) {
        return new TreeMap<>(labels)
                .entrySet().stream()
                        .filter(label -> !label.getValue().isEmpty())
                        .map(label -> label.getKey() + "=\""
                                + escape(label.getValue()).replace("\"", "\\\"") + "\"")
                        .collect(Collectors.joining(",", "{", "}"));
    }

    private static String escape(String text) {
        return text.replace("\\", "\\\\").replace("\n", "\\n");
    }

    /** Returns the samples that an earlier command wrote for a gauge of integers; none if the file is unreadable. */
    List<Gauge.Sample> read(Gauge gauge) {
        String text;
        try {
            Optional<Path> regular = OutputFile.of(file).regularFile();
            if (regular.isEmpty()) {
                return List.of(); // Reading a pipe or a terminal would block.
            }
            try (FileInputStream in = new FileInputStream(regular.get().toFile())) {
                text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException missing) {
            return List.of();
        }
        return Pattern.compile("^" + gauge.name() + "\\{(.*)} (\\d{1,18})$", Pattern.MULTILINE | Pattern.UNIX_LINES)
                .matcher(text)
                .results()
                .map(line -> gauge.sample(Long.parseLong(line.group(2)), parseLabels(line.group(1))))
                .toList();
    }

    private static Map<String, String> parseLabels(String text) {
        Map<String, String> labels = new HashMap<>();
        LABEL.matcher(text).results().forEach(label -> labels.put(label.group(1), unescape(label.group(2))));
        return labels;
    }

    private static String unescape(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(escape -> escape.group(1).equals("n") ? "\n" : Matcher.quoteReplacement(escape.group(1)));
    }
}
