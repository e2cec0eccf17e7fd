package dev.rappel.modules.kubernetes;

import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.kubelet.PodDefinition;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file that may define a static pod, in YAML or JSON. Its kind and container are matched rather than parsed, because a
 * broken manifest stops its pod too.
 *
 * @param content empty if unknown
 */
record PodManifest(HostPath path, Optional<String> content) {
    private static final Pattern KIND = Pattern.compile("(?m)(^|[{,])\\s*\"?kind\"?: *[\"']?Pod\\b");

    /** A guarded binary as the first word of a container's command. */
    private static final Pattern COMMAND =
            Pattern.compile("command\"?:\\s*[-\\[]\\s*[\"']?(?:/[^\\s\"']*/)?(etcd|kube-apiserver)(?=[\\s\"',\\]]|$)");

    PodDefinition definition() {
        return content.map(PodDefinition::of).orElseGet(PodDefinition.Unknown::new);
    }

    private String text() {
        return content.orElse("");
    }

    /** Whether the content describes a pod. */
    boolean isPod() {
        // Every edited file is tested, and the pattern is slow.
        return text().contains("Pod") && KIND.matcher(text()).find();
    }

    /** Returns the name by which the guards know the pod: its binary if they guard that, or else the file's stem. */
    String container() {
        Matcher command = COMMAND.matcher(text());
        // With a subcommand, such as `gateway`, etcd is no member.
        boolean isTool = definition() instanceof PodDefinition.Valid pod
                && pod.containers().stream()
                        .filter(each -> each.binary().equals("etcd"))
                        .anyMatch(each -> each.subcommand().isPresent());
        return command.find() && !isTool ? command.group(1) : stem();
    }

    /** Returns the file's name up to its first dot, which a backup shares with its original. */
    String stem() {
        return path.name().split("\\.", 2)[0];
    }

    /** Whether the two differ only in comments and blank lines, which the kubelet ignores. */
    boolean isEquivalentTo(PodManifest other) {
        return !text().isEmpty() && significantLines().equals(other.significantLines());
    }

    private List<String> significantLines() {
        // In a block scalar, such as a script, such lines are content.
        boolean hasBlockScalar = text().lines().anyMatch(line -> line.matches(".*[:-] +[|>][-+0-9]* *"));
        return text().lines()
                .filter(line ->
                        hasBlockScalar || !(line.isBlank() || line.strip().startsWith("#")))
                .toList();
    }
}
