package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.kubelet.PodDefinition;
import dev.rappel.modules.systemd.ProcessFinder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A process in a static pod.
 *
 * @param isNew whether it has started since its manifest changed
 * @param images all names of its image; empty if the runtime does not report them
 */
record PodProcess(List<String> commandLine, boolean isNew, List<String> images) {

    private static final String SCRIPT =
            ProcessFinder.WITH_MANIFESTS + ScriptFactory.text(PodProcess.class, "pod-processes.sh");

    /** How a process compares with a container of a manifest, from best to worst. */
    enum Match {
        SAME,
        /** Nothing differs, but not everything could be compared. */
        UNKNOWN,
        DIFFERENT
    }

    /** @param why empty if they are the same. It names flags without their values, which may be secret */
    record Comparison(Match match, String why) {}

    static List<PodProcess> query(HostAccess host, String binary, HostPath manifest)
            throws Failure, InterruptedException {
        String output = SafetyQuery.of("the processes of " + binary, SCRIPT, binary, manifest.text())
                .output(host);
        return KeywordLines.parse(output).all("process").stream()
                .map(PodProcess::parse)
                .toList();
    }

    private static PodProcess parse(String line) {
        String[] fields = line.split("\t", -1);
        String arguments = new String(Base64.getDecoder().decode(fields[0]), StandardCharsets.UTF_8);
        return new PodProcess(
                List.of(arguments.replaceFirst("\0\\z", "").split("\0", -1)),
                fields[1].equals("new"),
                Stream.of(fields[2].split(" ", -1))
                        .filter(name -> !name.isEmpty())
                        .toList());
    }

    boolean mayRun(PodDefinition.Container container) {
        return compareTo(container).match() != Match.DIFFERENT;
    }

    Comparison compareTo(PodDefinition.Container container) {
        if (!images.isEmpty()
                && images.stream().map(PodProcess::qualified).noneMatch(qualified(container.image())::equals)) {
            return new Comparison(
                    Match.DIFFERENT, "it runs the image " + images.getFirst() + ", not " + container.image());
        }
        // The image may resolve the name of the binary, and the kubelet expands $(NAME) and $$.
        List<String> wanted = container.commandLine().stream().skip(1).toList();
        List<String> actual = commandLine.stream().skip(1).toList();
        List<String> missing = wanted.stream()
                .filter(argument -> !argument.contains("$") && !actual.contains(argument))
                .toList();
        if (!missing.isEmpty()) {
            return new Comparison(Match.DIFFERENT, "it lacks the manifest's " + names(missing));
        }
        if (wanted.size() != actual.size()) {
            String extra = names(actual.stream()
                    .filter(argument -> !wanted.contains(argument))
                    .toList());
            // A script in the image may add arguments.
            return new Comparison(
                    isNew ? Match.UNKNOWN : Match.DIFFERENT, "it has more arguments than the manifest: " + extra);
        }
        if (!wanted.equals(actual)) {
            return new Comparison(Match.UNKNOWN, "its arguments have variables, or another order");
        }
        return images.isEmpty()
                ? new Comparison(Match.UNKNOWN, "neither crictl nor ctr reports its image")
                : new Comparison(Match.SAME, "");
    }

    private static String names(List<String> arguments) {
        return arguments.stream()
                .map(argument -> argument.startsWith("-") ? argument.replaceFirst("(?s)=.*", "") : "argument")
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** Returns the name under which a runtime lists an image. It drops the tag of a name that has a digest. */
    private static String qualified(String image) {
        String name = image.replaceFirst(":[^:/@]*@", "@").replaceFirst("^(docker\\.io/)?(library/)?", "");
        return name.matches(".*:[^/]*") ? name : name + ":latest";
    }
}
