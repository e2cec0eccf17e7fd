package dev.rappel.cli.session;

import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.engine.event.RunOrigin;
import dev.rappel.engine.fleet.ClusterPlans;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.AdHocTask;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanDirectory;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.saved.PlanDifference;
import dev.rappel.engine.plan.saved.PlanFile;
import dev.rappel.engine.plan.saved.SecretDigests;
import dev.rappel.engine.playbook.read.ExtraVariables;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.registry.PluginDirectories;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.SecretMasker;
import dev.rappel.engine.secret.SecretsFile;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.syntax.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A plan loaded from a file in order to run it. */
public record SavedPlan(Path file, Plan plan) {
    private static final int MAX_LINES = 20;
    private static final NoteKind SECRETS_NOT_SAVED = new NoteKind("plan-secrets-not-saved");
    private static final NoteKind SECRETS_NOT_COMPARED = new NoteKind("plan-secrets-not-compared");

    /** Returns the saved plan among the arguments, or empty if they are all playbooks. */
    public static Optional<SavedPlan> among(List<Path> files) throws Failure {
        for (Path file : files) {
            if (ClusterPlans.isFleetPlan(file)) {
                throw Failure.of(Failure.Kind.USAGE, file + " is the saved plan of a fleet")
                        .help("run it alone, without --each: " + runCommand(file));
            }
            Optional<Plan> plan = PlanFile.read(file);
            if (plan.isPresent()) {
                if (files.size() > 1) {
                    throw Failure.of(
                                    Failure.Kind.USAGE,
                                    file + " is a saved plan; it cannot be run together with" + " other files")
                            .help(runCommand(file));
                }
                return Optional.of(new SavedPlan(file, plan.get()));
            }
        }
        return Optional.empty();
    }

    /** Identifies the file for the record of its run. */
    public RunOrigin.PlanFileId id() throws Failure {
        try {
            return new RunOrigin.PlanFileId(file.toAbsolutePath().normalize().toString(), plan.id(), Sha256.of(file));
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.INVALID, "cannot read " + file).because(e);
        }
    }

    /** Returns the command line that runs the plan in a file. */
    public static String runCommand(Path file) {
        return PlanDirectory.runCommand(file.toString());
    }

    /** Warns if a plan was written without its secrets, and returns whether {@code rappel run} can read it back. */
    public static boolean report(PlanFile.Written written, Path file, CommandOutput output) {
        if (written == PlanFile.Written.STREAM_WITHOUT_SECRETS) {
            output.note(SECRETS_NOT_SAVED.of("the plan's secrets were not saved, because " + file
                    + " is not a regular file; pass them again to run it"));
        }
        return written == PlanFile.Written.FILE;
    }

    /**
     * Returns the options for reading the plan's input files again.
     *
     * @param given the options on the current command line
     * @param secrets receives the secrets of the files, if a saved {@code -e} argument was masked
     */
    public PlaybookOptions options(PlaybookOptions given, KnownSecrets secrets) throws Failure, InterruptedException {
        if (!given.onlyExtra()) {
            throw Failure.of(Failure.Kind.USAGE, "hosts and tasks cannot be selected for a saved plan")
                    .why("-i, -l, -t and --skip-tags apply when the plan is created")
                    .help(runCommand(file) + ", or plan again");
        }
        if (!given.ansible().agreesWith(plan.request())) {
            throw Failure.of(
                            Failure.Kind.USAGE,
                            "--ansible, --ansible-config and --ansible-version apply when the plan is created")
                    .help(runCommand(file) + ", or plan again");
        }
        requireGuards();
        rejectPipes();
        rejectMaskedOptions();
        SecretsFile kept = new SecretsFile(file, secrets);
        kept.load();
        List<String> unmasked = plan.request().extra().stream()
                .map(secrets::unseal)
                .filter(saved -> !saved.contains(SecretMasker.MASK))
                .toList();
        Optional<AdHocTask> task = task(kept, secrets);
        if (unmasked.size() < plan.request().extra().size()) {
            // An argument may have been masked only because it contains a word that a vault also holds.
            LoadedPlaybooks.of(
                            playbooks(),
                            options(given, unmasked, task),
                            plan.request().become(),
                            0)
                    .registerSecrets(secrets);
        }
        List<String> extra = new ArrayList<>();
        List<String> lost = new ArrayList<>();
        for (String stored : plan.request().extra()) {
            String saved = secrets.unseal(stored);
            if (!saved.contains(SecretMasker.MASK)) {
                extra.add(saved);
            } else if (secrets.lacksKept(saved)) {
                if (!isPassedAgain(secrets.mask(saved), given)) {
                    lost.addAll(List.of("-e", secrets.mask(saved)));
                }
            } else if (given.hosts().extra().isEmpty()) {
                throw Failure.of(
                                Failure.Kind.REFUSED,
                                "the plan requires a secret, and secrets are not saved in plan files")
                        .why("-e " + secrets.mask(saved))
                        .help("pass it again with -e");
            }
        }
        if (!lost.isEmpty()) {
            throw kept.missing().help(kept.remedy() + ", or pass this again with its value: " + ShellWords.join(lost));
        }
        return options(given, extra, task);
    }

    /**
     * Returns the plan without its acceptances and the {@code -e} arguments that can no longer be read, and with other
     * inventories, if any.
     */
    public SavedPlan forUndo(List<String> inventories, KnownSecrets secrets) throws Failure {
        new SecretsFile(file, secrets).load();
        PlanRequest old = plan.request();
        List<String> extra = old.extra().stream()
                .filter(argument -> !secrets.unseal(argument).contains(SecretMasker.MASK)
                        && !argument.matches("@/dev/(fd/[0-9]+|stdin)"))
                .filter(argument -> !argument.startsWith("@")
                        || Files.isReadable(LocalPaths.of(
                                resolvePath(secrets.unseal(argument).substring(1)))))
                .toList();
        return new SavedPlan(
                file,
                plan.with(new PlanRequest(
                        old.playbooks(),
                        inventories.isEmpty() ? old.inventories() : inventories,
                        old.limit(),
                        extra,
                        old.tags(),
                        old.skipTags(),
                        old.become(),
                        old.access(),
                        old.ansible(),
                        old.config(),
                        old.task(),
                        old.cluster(),
                        Acceptances.NONE)));
    }

    /** Refuses to continue without a guard that a plug-in provided when the plan was created. */
    public void requireGuards() throws Failure {
        Modules modules = InstalledModules.get();
        List<String> missing = plan.pluginGuards().stream()
                .filter(service ->
                        modules.guards().stream().map(ServiceGuard::service).noneMatch(service::equals))
                .toList();
        if (!missing.isEmpty()) {
            String services = String.join(", ", missing);
            throw Failure.of(Failure.Kind.REFUSED, "the guard of " + services + " is not installed")
                    .why("a plug-in provided it when the plan was created; nothing was touched")
                    .help("install that plug-in again, or set " + PluginDirectories.VARIABLE + " to its directory");
        }
    }

    /** An argument whose secret is lost can be left out only if the command line sets all of its variables. */
    private static boolean isPassedAgain(String masked, PlaybookOptions given) {
        List<String> passed = given.hosts().extra();
        return !passed.isEmpty() && variableNames(passed).containsAll(variableNames(List.of(masked)));
    }

    private static List<String> variableNames(List<String> extra) {
        return ExtraVariables.parseAll(extra, new DiagnosticCollector()).stream()
                .map(InventoryVariable::name)
                .toList();
    }

    /** Returns the task of {@code rappel exec}, with the secrets in its arguments restored. */
    private Optional<AdHocTask> task(SecretsFile kept, KnownSecrets secrets) throws Failure {
        Optional<AdHocTask> task = plan.request()
                .task()
                .map(saved -> new AdHocTask(saved.pattern(), saved.module(), secrets.unseal(saved.arguments())));
        String arguments = task.map(AdHocTask::arguments).orElse("");
        if (secrets.lacksKept(arguments)) {
            throw kept.missing().help(kept.remedy() + ", or run the command again");
        } else if (arguments.contains(SecretMasker.MASK)) {
            throw incomplete(arguments);
        }
        return task;
    }

    private PlaybookOptions options(PlaybookOptions given, List<String> savedExtra, Optional<AdHocTask> task) {
        List<String> extra = Stream.concat(
                        savedExtra.stream()
                                .map(argument -> PlaybookOptions.mapFileArgument(
                                        argument, path -> moved(resolvePath(path), given))),
                        given.hosts().extra().stream())
                .toList();
        PlanRequest request = plan.request();
        return PlaybookOptions.of(
                new PlanRequest(
                        request.playbooks().stream().map(this::resolvePath).toList(),
                        request.inventories().stream().map(this::resolvePath).toList(),
                        request.limit().map(this::behindAt),
                        extra,
                        request.tags(),
                        request.skipTags(),
                        request.become(),
                        request.access(),
                        request.ansible(),
                        request.config(),
                        task,
                        request.cluster(),
                        plan.acceptances().and(given.accepted())),
                given.hosts().access());
    }

    /**
     * Rejects a plan whose input came from process substitution, because the {@code /dev/fd} path may now refer to
     * something else.
     */
    private void rejectPipes() throws Failure {
        Optional<String> pipe = Stream.concat(plan.request().inventories().stream(), plan.request().extra().stream())
                .filter(input -> input.matches("@?/dev/fd/[0-9]+"))
                .findFirst();
        if (pipe.isPresent()) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "the plan was created from a command's output, which is no longer available")
                    .why(pipe.get() + " existed only while that command ran")
                    .help("write the output to a file, and plan again with that file");
        }
    }

    /** Rejects a plan of an older version that masked its paths or selection: {@code -l '!HOST'} would no longer exclude the host. */
    private void rejectMaskedOptions() throws Failure {
        PlanRequest request = plan.request();
        Optional<String> masked = Stream.concat(
                        request.arguments().stream(),
                        request.config().values().values().stream().flatMap(List::stream))
                .filter(argument -> argument.contains(SecretMasker.MASK)
                        && !request.extra().contains(argument)
                        && request.task()
                                .filter(task -> task.arguments().equals(argument))
                                .isEmpty())
                .findFirst();
        if (masked.isPresent()) {
            throw incomplete(masked.get());
        }
    }

    private static Failure incomplete(String argument) {
        return Failure.of(Failure.Kind.REFUSED, "the original options were not saved completely")
                .why(argument + " contains the text of a secret, such as a value from an encrypted file")
                .help("run the playbook with the original options; move values that are not secret out of the vault");
    }

    public List<Path> playbooks() {
        return plan.request().playbooks().stream()
                .map(this::resolvePath)
                .map(LocalPaths::of)
                .toList();
    }

    /**
     * Finds a variable file that is no longer at its absolute path, as in another checkout: one of that name that is given
     * again, or the one that has moved together with the playbook.
     */
    private String moved(String saved, PlaybookOptions given) {
        Path path = LocalPaths.of(saved);
        if (Files.exists(path)) {
            return saved;
        }
        Stream<Path> passed = given.hosts().extra().stream()
                .filter(argument -> argument.startsWith("@"))
                .map(argument -> LocalPaths.of(argument.substring(1)))
                .filter(other -> Objects.equals(other.getFileName(), path.getFileName()));
        Stream<Path> inCheckout = plan.request().playbooks().stream()
                .map(playbook -> Path.of(playbook).normalize())
                .filter(playbook -> !playbook.isAbsolute() && Files.exists(LocalPaths.of(playbook.toString())))
                .flatMap(playbook -> plan.directFiles().stream()
                        .map(Path::of)
                        .filter(input -> input.endsWith(playbook))
                        .map(input -> input.resolve("../".repeat(playbook.getNameCount()))
                                .normalize()))
                .filter(path::startsWith)
                .map(checkout -> LocalPaths.of(checkout.relativize(path).toString()))
                .filter(Files::isRegularFile);
        return Stream.concat(passed, inCheckout).map(Path::toString).findFirst().orElse(saved);
    }

    private String behindAt(String argument) {
        return PlaybookOptions.mapFileArgument(argument, this::resolvePath);
    }

    /**
     * Returns the path as given if it exists. Otherwise returns the absolute path recorded in the plan, because a
     * plan may be run from another directory; or the path beside the plan, if both have moved.
     */
    private String resolvePath(String input) {
        if (Files.exists(LocalPaths.of(input))) {
            return input;
        }
        Path moved = file.resolveSibling(input);
        return plan.directFiles().stream()
                .filter(path -> Path.of(path).endsWith(Path.of(input).normalize()))
                .findFirst()
                .map(path -> Files.exists(Path.of(path))
                        ? path
                        : shipped(Path.of(path)).orElse(Files.exists(moved) ? moved.toString() : path))
                .orElse(input);
    }

    /**
     * Finds a shipped playbook in the current installation, for a plan that refers to an installation that has since
     * been removed.
     */
    private static Optional<String> shipped(Path file) {
        Path directory = file.getParent();
        return directory != null && directory.endsWith("playbooks")
                ? ShippedFiles.installed()
                        .playbook(String.valueOf(file.getFileName()))
                        .map(Path::toString)
                : Optional.empty();
    }

    /**
     * Checks that the saved plan still matches a newly created plan.
     *
     * @throws Failure of kind STALE if a run would now differ from the saved plan
     */
    public void check(Plan now, CommandOutput output) throws Failure {
        KnownSecrets secrets = output.secrets();
        List<String> differences = PlanDifference.of(plan, now, secrets);
        if (!differences.isEmpty()) {
            rejectRepeat();
            List<String> shown =
                    new ArrayList<>(differences.stream().limit(MAX_LINES).toList());
            if (differences.size() > MAX_LINES) {
                shown.add("… and " + (differences.size() - MAX_LINES) + " more");
            }
            throw Failure.of(Failure.Kind.STALE, file + " is out of date")
                    .why("hosts or files have changed since it was created; nothing was touched")
                    .evidence(shown)
                    .help(PlanDirectory.existing(plan)
                            .filter(directory -> !directory.equals(LocalPaths.directory()))
                            .map(directory -> "it was planned in another directory; to run it there: "
                                    + PlanDirectory.runCommand(
                                            file.toAbsolutePath().toString(), directory))
                            .orElse(""));
        }
        warnOfUncompared(SecretDigests.uncomparable(plan, secrets), output);
    }

    /** The differences from a plan that has been applied are its own changes, so they are not listed. */
    private void rejectRepeat() throws Failure {
        Optional<RecordedRun> applied;
        try {
            applied = RunHistory.ofThisUser().thatApplied(plan);
        } catch (Failure unreadable) {
            return; // The plan is stale whatever the history says.
        }
        if (applied.isPresent()) {
            throw Failure.of(Failure.Kind.STALE, file + " was already applied")
                    .why("run " + applied.get().name() + " finished it; nothing was touched");
        }
    }

    /** Warns of the files whose secrets a saved plan cannot vouch for, if there are any. */
    public static void warnOfUncompared(Collection<String> files, CommandOutput output) {
        if (!files.isEmpty()) {
            output.note(SECRETS_NOT_COMPARED.of(
                    "the plan was created with another digest.key, so the secrets in these files were"
                            + " not compared with it: " + String.join(", ", files)));
        }
    }
}
