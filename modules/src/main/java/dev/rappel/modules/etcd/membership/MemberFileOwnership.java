package dev.rappel.modules.etcd.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.host.DiscoveredMember;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rights of a healthy member's files and folders on its host, and its user.
 *
 * @param user the member's user with its group, home folder and shell; empty for root
 * @param rights by path
 */
record MemberFileOwnership(Optional<List<String>> user, Map<String, Rights> rights) {
    /**
     * @param mode permission bits in octal
     * @param owner {@code user:group}
     */
    record Rights(String mode, String owner) {
        /** As a plan shows them, such as {@code 0644, root:root}. */
        String describe() {
            return "0".repeat(Math.max(0, 4 - mode.length())) + mode + ", " + owner;
        }
    }

    static MemberFileOwnership of(
            HostAccess host, DiscoveredMember member, Collection<String> paths)
            throws Failure, InterruptedException {
        String[] words =
                Stream.concat(
                                Stream.of(member.property("User"), member.property("Group")),
                                paths.stream())
                        .toArray(String[]::new);
        Optional<List<String>> user = Optional.empty();
        Map<String, Rights> rights = new HashMap<>();
        String script = ScriptFactory.text(MemberFileOwnership.class, "source.sh");
        for (String line : host.run(ScriptFactory.reading(script, words)).out().lines().toList()) {
            String[] part = line.split(" ", 4);
            if (part[0].equals("path")) {
                rights.put(part[3], new Rights(part[1], part[2]));
            } else {
                user = Optional.of(List.of(line.substring("user ".length()).split(":", 4)));
            }
        }
        return new MemberFileOwnership(user, rights);
    }

    /** The rights of a file; as usual where that host has none of this path. */
    Rights of(String path) {
        return rights.getOrDefault(path, new Rights("644", "root:root"));
    }

    /** The same of a folder. */
    Rights ofFolder(String path) {
        return rights.getOrDefault(path, new Rights("755", "root:root"));
    }
}
