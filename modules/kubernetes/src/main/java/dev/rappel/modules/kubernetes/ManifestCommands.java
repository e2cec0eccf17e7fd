package dev.rappel.modules.kubernetes;

import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.UndeclaredDisruption;
import dev.rappel.modules.file.path.HostPath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the commands that move, remove or rewrite the manifest of a guarded pod, by their text. */
final class ManifestCommands {

    private static final String DIRECTORY = "/etc/kubernetes/manifests";
    /** The binaries of the static pods that a guard protects. */
    static final List<String> PODS = List.of("etcd", "kube-apiserver");

    /** The words before the program of a statement. */
    private static final Pattern PREFIX = Pattern.compile("sudo|then|else|do|(ba)?sh|-c|\\w+=.*");

    /** The files that a command takes away, and those that it writes. */
    private record Files(List<String> removed, List<String> written) {}

    private ManifestCommands() {}

    static Act withInferredEffects(Act act) {
        // With `disrupts`, the task has said what it interrupts.
        Optional<String> text = act.effects(CommandOutline.class)
                .map(CommandOutline::text)
                .findFirst()
                .filter(found -> found.contains(DIRECTORY) && act.effects().contains(new UndeclaredDisruption()));
        if (text.isEmpty()) {
            return act;
        }
        String[] statements = text.get().strip().split("[;&|\\n]+", -1);
        Files files = new Files(new ArrayList<>(), new ArrayList<>());
        Stream.of(statements).forEach(statement -> collect(statement, files));
        List<Effect> effects = new ArrayList<>();
        for (String pod : PODS) {
            boolean writes = names(files.written(), pod);
            if (!writes && !names(files.removed(), pod)) {
                continue;
            }
            Disruption.Target target = new Disruption.Container(pod);
            // Only a single statement is certain to run.
            effects.add(new Disruption(
                    target, !writes && statements.length == 1 ? Disruption.Extent.LASTING : Disruption.Extent.UNKNOWN));
            effects.add(new Disruption.Delayed(
                    ManifestEdits.awaitStop(pod, new HostPath(DIRECTORY).in(pod + ".yaml"), Duration.ZERO)));
            if (writes) {
                effects.add(new ServiceStart(target));
            }
        }
        return effects.isEmpty() ? act : act.withAddedEffects(List.of(new InferredEffects(effects)));
    }

    private static void collect(String statement, Files files) {
        String[] redirected = statement.replaceAll("[\"']", "").split(">+", -1);
        Stream.of(redirected).skip(1).map(String::strip).forEach(files.written()::add);
        List<String> words = Stream.of(redirected[0].strip().split("\\s+", -1))
                .dropWhile(PREFIX.asMatchPredicate())
                .toList();
        List<String> operands =
                words.stream().skip(1).filter(word -> !word.startsWith("-")).toList();
        if (operands.isEmpty()) {
            return;
        }
        String program = words.getFirst().replaceFirst(".*/", "");
        switch (program) {
            case "rm", "unlink" -> files.removed().addAll(operands);
            case "tee" -> files.written().addAll(operands);
            case "sed", "yq", "perl" -> {
                if (words.stream().anyMatch(word -> word.matches("-[a-zA-Z]*i.*|--in-?place.*"))) {
                    files.written().addAll(operands);
                }
            }
            case "mv", "cp", "install" -> {
                List<String> sources = operands.subList(0, operands.size() - 1);
                String destination = operands.getLast().replaceFirst("/+$", "");
                files.written().add(destination);
                sources.forEach(source -> files.written().add(destination + "/" + source.replaceFirst(".*/", "")));
                if (program.equals("mv")) {
                    files.removed().addAll(sources);
                }
            }
            default -> {}
        }
        // A file that is copied into the directory leaves the others alone.
        files.written().removeIf(DIRECTORY::equals);
    }

    private static boolean names(List<String> paths, String pod) {
        return paths.stream()
                .anyMatch(path -> path.matches(Pattern.quote(DIRECTORY) + "(/(\\*|\\*\\.yaml|" + pod + "\\.yaml)?)?"));
    }
}
