package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.member.discovery.Member;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The user of a healthy member, and the permissions of its files and directories.
 *
 * @param user the member's user, group, home directory and shell; empty for root
 * @param permissions the permissions, by path
 */
record MemberFileOwnership(Optional<List<String>> user, Map<String, Permissions> permissions) {
    /**
     * @param mode permission bits in octal
     * @param owner {@code user:group}
     */
    record Permissions(String mode, String owner) {
        /** Formats the permissions for a plan, such as {@code 0644, root:root}. */
        String describe() {
            return "0".repeat(Math.max(0, 4 - mode.length())) + mode + ", " + owner;
        }
    }

    static MemberFileOwnership of(HostAccess host, Member member, Collection<String> paths)
            throws Failure, InterruptedException {
        String[] arguments = Stream.concat(
                        Stream.of(
                                member.serviceSettings().user(),
                                member.serviceSettings().group()),
                        paths.stream())
                .toArray(String[]::new);
        Optional<List<String>> user = Optional.empty();
        Map<String, Permissions> permissions = new HashMap<>();
        String script = ScriptFactory.text(MemberFileOwnership.class, "source.sh");
        for (String line : SafetyQuery.of("the owners of the member's files", script, arguments)
                .lines(host)) {
            String[] part = line.split(" ", 4);
            if (part[0].equals("path")) {
                permissions.put(part[3], new Permissions(part[1], part[2]));
            } else {
                user = Optional.of(List.of(line.substring("user ".length()).split(":", 4)));
            }
        }
        return new MemberFileOwnership(user, permissions);
    }

    /** The permissions of a file, or the defaults if the source host has no such file. */
    Permissions of(String path) {
        return permissions.getOrDefault(path, new Permissions("644", "root:root"));
    }

    /** The permissions of a directory, or the defaults if the source host has no such directory. */
    Permissions ofDirectory(String path) {
        return permissions.getOrDefault(path, new Permissions("755", "root:root"));
    }
}
