package dev.rappel.modules.etcd.member.capture;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The output of {@code runtime.sh}.
 *
 * @param account the user and group of the etcd process
 * @param memoryBytes its resident memory
 * @param addresses the addresses of the host names in its configuration
 * @param unitFiles the commands and environment files that its unit names
 */
public record MemberRuntime(
        HostEntry.Owner account, long memoryBytes, Map<String, List<String>> addresses, List<WantedFile> unitFiles) {
    private static final Pattern COMMAND =
            Pattern.compile("\\{ path=(/.*?) ; argv\\[]=\\S+ (.*?) ?; ignore_errors=(yes|no)");
    private static final Pattern ENVIRONMENT_FILE =
            Pattern.compile("EnvironmentFiles?=(/[^*?\\[]*) \\(ignore_errors=(yes|no)\\)");
    private static final Pattern SHELL = Pattern.compile(".*/(ba|da)?sh");

    public MemberRuntime {
        addresses = Map.copyOf(addresses);
        unitFiles = List.copyOf(unitFiles);
    }

    static MemberRuntime parse(String output) {
        HostEntry.Owner account = new HostEntry.Owner("root", 0, "root", 0);
        long memory = 0;
        Map<String, List<String>> addresses = new HashMap<>();
        List<WantedFile> files = new ArrayList<>();
        for (String line : output.lines().toList()) {
            String[] fields = line.split(" ", -1);
            switch (fields[0]) {
                case "account" -> account = HostEntry.Owner.parse(fields, 1);
                case "memory" -> memory = Long.parseLong(fields[1]) * 1024;
                case "address" -> addresses.merge(fields[1], List.of(fields[2]), MemberRuntime::union);
                default -> files.addAll(filesIn(line));
            }
        }
        return new MemberRuntime(account, memory, addresses, files);
    }

    private static List<String> union(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    private static List<WantedFile> filesIn(String property) {
        List<WantedFile> files = new ArrayList<>();
        ENVIRONMENT_FILE
                .matcher(property)
                .results()
                .forEach(file -> files.add(new WantedFile(
                        file.group(1),
                        WantedFile.Use.CONFIGURATION,
                        file.group(2).equals("no"))));
        COMMAND.matcher(property).results().forEach(command -> {
            boolean required = command.group(3).equals("no");
            files.add(new WantedFile(command.group(1), WantedFile.Use.COMMAND, required));
            String argument = command.group(2).split(" ", 2)[0];
            if (SHELL.matcher(command.group(1)).matches() && argument.startsWith("/")) {
                files.add(new WantedFile(argument, WantedFile.Use.COMMAND, required));
            }
        });
        return files;
    }
}
