package dev.rappel.e2e.etcd.faults;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Parses the next commands from a failed run's help text, as an operator would. Health checks are
 * ignored, because they change nothing.
 *
 * @param text the help of all failures of the run, and the output of {@code rappel status}
 */
record FaultAdvice(String text) {
    private static final Pattern COMMAND =
            Pattern.compile("rappel resume(?: ([\\w-]*\\w))?|run (?:the|this) playbook again"
                    + "|rappel run (\\S*\\.yml)|(etcd-(?!health)[\\w.-]+\\.yml)");

    /** Matches the command that kills a process holding a host's lock. */
    private static final Pattern KILL =
            Pattern.compile("(?s)(?:still held|in progress) on (\\S+).*?release the lock:.*?(kill \\d+)");

    /** A command on a host. */
    record OnHost(String host, String command) {}

    static FaultAdvice of(List<JsonNode> events, String status) {
        StringBuilder all = new StringBuilder();
        for (JsonNode event : events) {
            for (JsonNode help : event.path("failure").findValues("help")) {
                all.append(help.asString("")).append('\n');
            }
        }
        // Earlier runs are listed below the newest.
        return new FaultAdvice(all + status.split("\nother (unfinished )?runs:", 2)[0]);
    }

    /**
     * Returns the arguments of each suggested command, in order of appearance.
     *
     * @param again the arguments of the previous command
     */
    List<List<String>> commands(List<String> again, FaultedRoll roll) {
        List<List<String>> commands = new ArrayList<>();
        Matcher named = COMMAND.matcher(withoutTitle());
        while (named.find()) {
            List<String> words;
            if (named.group().startsWith("rappel resume")) {
                words = new ArrayList<>(List.of("resume", "--yes"));
                if (named.group(1) != null) {
                    words.add(named.group(1));
                }
            } else if (named.group().contains("again")) {
                words = again;
            } else {
                String playbook = named.group(2) == null ? named.group(3) : named.group(2);
                words = roll.words(Path.of(playbook).getFileName().toString());
            }
            if (!commands.contains(words)) {
                commands.add(words);
            }
        }
        return commands;
    }

    /** Removes the header of {@code rappel status}, which names the run's own playbook. */
    private String withoutTitle() {
        return text.replaceAll("(?m)^.* {3}inventory .*$", "");
    }

    List<OnHost> onHosts() {
        return KILL.matcher(text)
                .results()
                .map(found -> new OnHost(found.group(1), found.group(2)))
                .distinct()
                .toList();
    }
}
