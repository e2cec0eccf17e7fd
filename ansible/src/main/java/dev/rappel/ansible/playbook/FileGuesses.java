package dev.rappel.ansible.playbook;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lists the files that a templated name may refer to. */
final class FileGuesses {
    private static final Pattern TAG = Pattern.compile("(?s)\\{\\{.*?}}|\\{%.*%}");
    private static final String ANY = "\0";
    private static final int MAX_DEPTH = 3;

    private FileGuesses() {}

    /** Whether nothing but its extension is known of the file's name. */
    static boolean matchesAnyFile(String name) {
        return TAG.matcher(name).replaceAll(ANY).matches("(?s)(.*/)?" + ANY + "(\\.ya?ml)?");
    }

    /** @param directories where relative names are resolved */
    static List<Path> matching(String name, List<Path> directories) {
        String pattern = TAG.matcher(name.strip()).replaceAll(ANY);
        int slash = pattern.lastIndexOf('/');
        String parent = pattern.substring(0, slash + 1);
        Pattern fileName =
                Pattern.compile(Arrays.stream(pattern.substring(slash + 1).split(ANY, -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(".*")));
        boolean parentKnown = !parent.contains(ANY) && !pattern.equals(ANY);
        return directories.stream()
                .flatMap(directory -> (parentKnown
                                ? YamlFiles.under(directory.resolve(parent), 1)
                                : YamlFiles.under(directory, MAX_DEPTH))
                        .stream())
                .filter(file ->
                        fileName.matcher(String.valueOf(file.getFileName())).matches())
                .map(file -> file.toAbsolutePath().normalize())
                .distinct()
                .toList();
    }
}
