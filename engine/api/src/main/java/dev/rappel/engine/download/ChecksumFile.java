package dev.rappel.engine.download;

import dev.rappel.engine.platform.AtomicFile;
import dev.rappel.engine.text.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A {@code SHA256SUMS} file.
 *
 * @param byName hex digests by file name, without the directory
 * @param unusable the lines that could not be read, and those that contradict an earlier one, by number
 */
public record ChecksumFile(Map<String, String> byName, SortedMap<Integer, String> unusable) {
    public static final String NAME = "SHA256SUMS";

    private static final String SUM = "(?<sum>[0-9a-fA-F]{64})";

    /** The formats of {@code sha256sum}; of its {@code --tag}, BSD and OpenSSL; and with the name first. */
    private static final List<Pattern> FORMATS = Stream.of(
                    "\\\\?(?:sha256:)?" + SUM + "[\\h,;]+\\*?(?<name>\\S.*)",
                    "\\\\?SHA2?-?256 ?\\((?<name>.+)\\) ?= ?" + SUM,
                    "(?<name>.+?):?[\\h,;=]+(?:sha256:)?" + SUM)
            .map(format -> Pattern.compile(format, Pattern.CASE_INSENSITIVE))
            .toList();

    public ChecksumFile(Map<String, String> byName) {
        this(byName, new TreeMap<>());
    }

    public ChecksumFile {
        byName = Map.copyOf(byName);
    }

    static ChecksumFile parse(String text) {
        Map<String, String> found = new TreeMap<>();
        Set<String> here = new HashSet<>();
        SortedMap<Integer, String> unusable = new TreeMap<>();
        int number = 0;
        for (String line :
                SavedText.withoutMark(text).lines().map(String::strip).toList()) {
            number++;
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            Optional<Matcher> parts = FORMATS.stream()
                    .map(format -> format.matcher(line))
                    .filter(Matcher::matches)
                    .findFirst();
            if (parts.isEmpty() || parts.get().group("name").contains(" #")) {
                unusable.put(number, line);
                continue;
            }
            String path = parts.get().group("name").replaceAll("^\\./|^[\"']|[\"']$", "");
            String name = path.replaceFirst(".*[/\\\\]", "");
            String sum = parts.get().group("sum").toLowerCase(Locale.ROOT);
            // A file of this directory outranks one of the same name elsewhere.
            if (path.equals(name) && here.add(name)) {
                found.put(name, sum);
            } else if ((path.equals(name) || !here.contains(name))
                    && !found.computeIfAbsent(name, _ -> sum).equals(sum)) {
                unusable.put(number, line);
            }
        }
        return new ChecksumFile(found, unusable);
    }

    /** Reads the file, treating a missing file as empty. */
    public static ChecksumFile read(Path file) throws IOException {
        return Files.exists(file, LinkOption.NOFOLLOW_LINKS) ? parse(SavedText.read(file)) : new ChecksumFile(Map.of());
    }

    public Optional<String> of(String fileName) {
        return Optional.ofNullable(byName.get(fileName));
    }

    /** Returns why the digest of a file that is mentioned cannot be told, or why the list is of no use at all. */
    public Optional<String> flawFor(String fileName) {
        Pattern mention = Pattern.compile("(?i)" + Pattern.quote(fileName) + "(?![\\w.-])");
        return Stream.concat(
                        unusable.entrySet().stream()
                                .filter(line -> mention.matcher(line.getValue()).find() || byName.isEmpty())
                                .map(line -> "line " + line.getKey()
                                        + " is not a SHA-256 and a file name, or contradicts an earlier line"),
                        byName.keySet().stream()
                                .filter(name -> !byName.containsKey(fileName)
                                        && mention.matcher(name).find())
                                .map(name -> "it lists `" + name + "`, which is not quite the file's name"))
                .findFirst();
    }

    public ChecksumFile with(String fileName, String sha256) {
        Map<String, String> extended = new TreeMap<>(byName);
        extended.put(fileName, sha256);
        return new ChecksumFile(extended);
    }

    /** Replaces the file atomically. */
    public void write(Path file) throws IOException {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(byName)
                .forEach((name, sum) ->
                        text.append(sum).append("  ").append(name).append('\n'));
        AtomicFile.write(file, text.toString().getBytes(StandardCharsets.UTF_8), AtomicFile.PUBLIC);
    }
}
