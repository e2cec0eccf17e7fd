package dev.rappel.cli;

import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanDifference;
import dev.rappel.engine.plan.PlanFile;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.KnownSecrets;
import dev.rappel.engine.text.SecretMasker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A plan that was saved, and is to be run. */
record SavedPlan(Path file, Plan plan) {
    private static final int MOST_LINES = 20;

    /** The plan among what is to be run; empty when these are playbooks. */
    static Optional<SavedPlan> among(List<Path> files) throws Failure {
        for (Path file : files) {
            Optional<Plan> plan = PlanFile.read(file);
            if (plan.isPresent()) {
                if (files.size() > 1) {
                    throw Failure.of(
                                    Failure.Kind.USAGE,
                                    file
                                            + " is a saved plan; it cannot be run together with"
                                            + " other files")
                            .help("rappel run " + file);
                }
                return Optional.of(new SavedPlan(file, plan.get()));
            }
        }
        return Optional.empty();
    }

    /**
     * The files to read again.
     *
     * @param given what was said on the command line besides the plan
     */
    PlaybookOptions options(PlaybookOptions given) throws Failure {
        if (!given.onlyExtra()) {
            throw Failure.of(
                            Failure.Kind.USAGE, "hosts and tasks cannot be chosen for a saved plan")
                    .why("-i, -l, -t and --skip-tags count when the plan is made")
                    .help("rappel run " + file + ", or plan again");
        }
        lasts();
        List<String> extra = new ArrayList<>();
        for (String saved : plan.asked().extra()) {
            if (!saved.contains(SecretMasker.MASK)) {
                extra.add(behindAt(saved));
            } else if (given.hosts().extra().isEmpty()) {
                throw Failure.of(
                                Failure.Kind.REFUSED,
                                "the plan was made with a secret that is not saved with it")
                        .why("-e " + saved)
                        .help("give it again with -e");
            }
        }
        extra.addAll(given.hosts().extra());
        PlanRequest asked = plan.asked();
        return PlaybookOptions.of(
                new PlanRequest(
                        asked.playbooks().stream().map(this::there).toList(),
                        asked.inventories().stream().map(this::there).toList(),
                        asked.limit().map(this::behindAt),
                        extra,
                        asked.tags(),
                        asked.skipTags(),
                        asked.become()));
    }

    /** By now something else may be open under the name of a shell's pipe. */
    private void lasts() throws Failure {
        Optional<String> pipe =
                Stream.concat(plan.asked().inventories().stream(), plan.asked().extra().stream())
                        .filter(named -> named.matches("@?/dev/fd/[0-9]+"))
                        .findFirst();
        if (pipe.isPresent()) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "the plan was made with the output of a command, which is gone")
                    .why(pipe.get() + " existed for that one command only")
                    .help("write the output to a file, and plan again with that file");
        }
    }

    List<Path> playbooks() {
        return plan.asked().playbooks().stream().map(this::there).map(Path::of).toList();
    }

    private String behindAt(String said) {
        return PlaybookOptions.behindAt(said, this::there);
    }

    /** A file as it was named, or where it was then: a plan may be run from another folder. */
    private String there(String named) {
        if (Files.exists(Path.of(named))) {
            return named;
        }
        return plan.files().stream()
                .map(Plan.FileHash::path)
                .filter(path -> Path.of(path).endsWith(Path.of(named).normalize()))
                .findFirst()
                .map(path ->
                        Files.exists(Path.of(path)) ? path : shipped(Path.of(path)).orElse(path))
                .orElse(named);
    }

    /** This installation's copy of a playbook that was shipped with one that is gone. */
    private static Optional<String> shipped(Path file) {
        Path directory = file.getParent();
        return directory != null && directory.endsWith("playbooks")
                ? ShippedFiles.installed()
                        .playbook(String.valueOf(file.getFileName()))
                        .map(Path::toString)
                : Optional.empty();
    }

    /**
     * @throws Failure of kind STALE when a run would do something else than what was planned
     */
    void check(Plan now, KnownSecrets secrets) throws Failure {
        List<String> differences = PlanDifference.of(plan, now, secrets);
        if (!differences.isEmpty()) {
            List<String> shown = new ArrayList<>(differences.stream().limit(MOST_LINES).toList());
            if (differences.size() > MOST_LINES) {
                shown.add("… and " + (differences.size() - MOST_LINES) + " more");
            }
            throw Failure.of(Failure.Kind.STALE, file + " is out of date")
                    .why("hosts or files have changed since it was made; nothing was touched")
                    .evidence(shown);
        }
    }
}
