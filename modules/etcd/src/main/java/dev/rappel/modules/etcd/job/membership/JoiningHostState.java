package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The parts of a member's setup that already exist on a host.
 *
 * @param user whether the member's user exists
 * @param files the SHA-256 of each file, by path
 */
record JoiningHostState(boolean user, Map<String, String> files, Set<String> directories) {
    private static final int SHA256_LENGTH = 64;

    /**
     * @param user the member's user; empty for root
     */
    static JoiningHostState of(HostAccess host, String user, Collection<String> paths)
            throws Failure, InterruptedException {
        String[] arguments = Stream.concat(Stream.of(user), paths.stream()).toArray(String[]::new);
        boolean known = false;
        Map<String, String> files = new HashMap<>();
        Set<String> directories = new HashSet<>();
        String script = ScriptFactory.text(JoiningHostState.class, "present.sh");
        for (String line : SafetyQuery.of("for existing files of the member", script, arguments)
                .lines(host)) {
            String rest = line.substring(line.indexOf(' ') + 1);
            switch (line.substring(0, line.indexOf(' '))) {
                case "user" -> known = true;
                case "file" -> files.put(rest.substring(SHA256_LENGTH + 1), rest.substring(0, SHA256_LENGTH));
                default -> directories.add(rest);
            }
        }
        return new JoiningHostState(known, files, directories);
    }

    /** Whether a file has this content. */
    boolean has(String path, String sha256) {
        return sha256.equals(files.get(path));
    }
}
