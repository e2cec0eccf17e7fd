package dev.rappel.engine.journal;

import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.module.HazardSource;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanDirectory;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.SecretMasker;
import dev.rappel.engine.text.LocalPaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the commands that repeat, continue or undo a request. {@link WaysOn} decides which of them to offer. */
public final class NextCommands {
    private static final RollbackRecipe.Input SECRET =
            new RollbackRecipe.Input(SecretMasker.MASK, "a secret, which is not shown");
    private static final RollbackRecipe.Input PIPED =
            new RollbackRecipe.Input("PIPED_FILE", "a file with what the run has read from a pipe");

    private final PlanRequest request;
    private final List<Path> files;
    private final Optional<Path> directory;
    private final List<String> extraNames;
    private final KnownSecrets secrets;

    public NextCommands(Plan plan, KnownSecrets secrets) {
        this(
                plan.request(),
                plan.directFiles().stream().map(Path::of).toList(),
                PlanDirectory.existing(plan),
                plan.binding().extraNames(),
                secrets);
    }

    /** @param files the absolute paths of the files that the request was read from; empty in its working directory */
    public NextCommands(PlanRequest request, List<Path> files, KnownSecrets secrets) {
        this(request, files, Optional.empty(), List.of(), secrets);
    }

    private NextCommands(
            PlanRequest request,
            List<Path> files,
            Optional<Path> directory,
            List<String> extraNames,
            KnownSecrets secrets) {
        this.extraNames = extraNames;
        this.request = request;
        this.directory = directory;
        this.files = List.copyOf(files);
        this.secrets = secrets;
    }

    /** Returns a {@code resume} or an {@code undo} with more options, that leaves out these hosts. */
    public NextCommand without(NextCommand command, List<String> options, List<String> hosts) {
        List<String> arguments = new ArrayList<>(command.arguments());
        options.stream().map(secrets::mask).forEach(arguments::add);
        if (!options.contains("-l")) {
            arguments.addAll(List.of("-l", hosts.stream().map("!"::concat).collect(Collectors.joining(","))));
        }
        return new NextCommand(command.purpose(), arguments, withPlaceholders(command.inputs(), arguments), hosts);
    }

    NextCommand runAgain() {
        return repeat(NextCommand.Purpose.RUN_AGAIN, "run");
    }

    /** The command that plans the same request again. */
    public NextCommand plan() {
        return repeat(NextCommand.Purpose.PLAN, "plan");
    }

    /** The command that plans the same request for some of its hosts. */
    public NextCommand planFor(List<String> hosts) {
        return new NextCommands(request.withLimit(String.join(",", hosts)), files, directory, extraNames, secrets)
                .plan();
    }

    public NextCommand resume(String run) {
        return ofRun(NextCommand.Purpose.RESUME, "resume", run);
    }

    /** Returns a {@code resume} or {@code undo} that includes the hosts which earlier attempts have left out. */
    public static NextCommand onAllHosts(NextCommand command) {
        List<String> arguments = new ArrayList<>(command.arguments());
        arguments.addAll(List.of("-l", "all"));
        return new NextCommand(command.purpose(), arguments, command.inputs());
    }

    public NextCommand undo(String run) {
        return ofRun(NextCommand.Purpose.UNDO, "undo", run);
    }

    private NextCommand ofRun(NextCommand.Purpose purpose, String verb, String run) {
        List<String> arguments = new ArrayList<>(List.of(verb, run));
        if (request.inventories().stream().anyMatch(PlanRequest::isPipe)) {
            request.inventories()
                    .forEach(inventory -> arguments.addAll(List.of(
                            "-i",
                            directory
                                    .map(known ->
                                            LocalPaths.in(known, inventory).toString())
                                    .orElseGet(() -> locate(inventory)))));
        }
        request.extra().stream()
                .filter(extra -> secrets.needsInput(extra) || PlanRequest.isPipe(extra))
                .forEach(extra -> arguments.addAll(List.of("-e", extra)));
        arguments.addAll(request.access().prompts());
        return command(purpose, arguments, List.of());
    }

    private NextCommand repeat(NextCommand.Purpose purpose, String verb) {
        return command(purpose, arguments(verb, request(playbooks(), request.extra(), true)), List.of());
    }

    /**
     * Returns the command that applies a recipe; empty if that needs changed hosts and there are none.
     *
     * @param without the hosts to leave out
     */
    Optional<NextCommand> rollback(RollbackRecipe rollback, List<String> changedHosts, List<String> without) {
        List<String> variables = new ArrayList<>(rollback.variables());
        if (rollback.hostsVariable().isPresent()) {
            if (changedHosts.isEmpty()) {
                return Optional.empty();
            }
            variables.add(rollback.hostsVariable().get() + "=" + String.join(",", changedHosts));
        }
        PlanRequest next = rollbackRequest(rollback, variables);
        NextCommand command = command(
                NextCommand.Purpose.ROLLBACK,
                arguments("run", without.isEmpty() ? next : next.without(without)),
                rollback.inputs());
        return Optional.of(new NextCommand(command.purpose(), command.arguments(), command.inputs(), without));
    }

    /**
     * Returns the request that rolls the run back.
     *
     * @param variables the recipe's variables, completed by the caller
     */
    public PlanRequest rollbackRequest(RollbackRecipe rollback, List<String> variables) {
        // A rollback or a repair is another job, for which the operator has neither accepted nor waived anything.
        List<String> dropped = Stream.concat(
                        rollback.dropped().stream(),
                        HazardSource.installed().stream().flatMap(kind -> kind.waiverVariable().stream()))
                .distinct()
                .toList();
        List<String> extra = Stream.concat(
                        InheritedVariables.without(dropped, request.extra(), extraNames).stream(), variables.stream())
                .toList();
        List<String> playbooks =
                rollback.playbook().map(name -> List.of(siblingPlaybook(name))).orElseGet(this::playbooks);

        return request(playbooks, extra, rollback.playbook().isEmpty()).accepting(Acceptances.NONE);
    }

    private PlanRequest request(List<String> playbooks, List<String> extra, boolean samePlaybooks) {
        return new PlanRequest(
                playbooks,
                request.inventories().stream().map(this::locate).toList(),
                request.limit(),
                extra,
                samePlaybooks ? request.tags() : List.of(),
                samePlaybooks ? request.skipTags() : List.of(),
                request.become(),
                request.access(),
                // A playbook that a module names as the rollback is a native one.
                samePlaybooks && request.ansible(),
                request.config(),
                request.task().filter(_ -> samePlaybooks),
                request.cluster(),
                request.accepted());
    }

    /** Names the directory, because variables and inventories can hold relative paths too. */
    private List<String> arguments(String verb, PlanRequest next) {
        List<String> arguments = new ArrayList<>(List.of(next.task().isPresent() ? "exec" : verb));
        arguments.addAll(next.arguments());
        directory.ifPresent(known -> arguments.addAll(List.of(PlanDirectory.OPTION, known.toString())));
        return arguments;
    }

    private NextCommand command(
            NextCommand.Purpose purpose, List<String> arguments, List<RollbackRecipe.Input> inputs) {
        List<String> shown = arguments.stream()
                .map(argument -> PlanRequest.isPipe(argument)
                        ? (argument.startsWith("@") ? "@" : "") + PIPED.placeholder()
                        : secrets.mask(argument))
                .toList();
        return new NextCommand(purpose, shown, withPlaceholders(inputs, shown));
    }

    private static List<RollbackRecipe.Input> withPlaceholders(
            List<RollbackRecipe.Input> inputs, List<String> arguments) {
        Stream<RollbackRecipe.Input> used = Stream.of(SECRET, PIPED)
                .filter(input -> arguments.stream().anyMatch(argument -> argument.contains(input.placeholder())));
        return Stream.concat(inputs.stream(), used).distinct().toList();
    }

    private List<String> playbooks() {
        return request.playbooks().stream().map(this::locate).toList();
    }

    /**
     * Returns the path of the named playbook in the directory of the run's playbook. If no such file exists, returns
     * the bare name, which selects the bundled playbook.
     */
    private String siblingPlaybook(String name) {
        return playbooks().stream()
                .map(playbook -> Path.of(playbook).resolveSibling(name))
                .filter(sibling -> Files.isRegularFile(
                        directory.orElseGet(LocalPaths::directory).resolve(sibling)))
                .map(Path::toString)
                .findFirst()
                .orElse(name);
    }

    /**
     * Returns the path as given if it still refers to the file that the plan read, and otherwise the absolute path.
     * In a different working directory, the same relative path could refer to another cluster's inventory.
     */
    private String locate(String given) {
        Path path = Path.of(given).normalize();
        if (directory.isPresent()
                || files.stream()
                        .anyMatch(file -> file.startsWith(path.toAbsolutePath().normalize()))) {
            return given;
        }
        return files.stream()
                .flatMap(file -> Stream.iterate(file, Objects::nonNull, Path::getParent))
                .filter(candidate -> candidate.endsWith(path))
                .map(Path::toString)
                .findFirst()
                .orElse(given);
    }

    /** Returns the command for a playbook that a remedy names. */
    public NextCommand remedy(RollbackRecipe recipe, Optional<String> limit) {
        PlanRequest next = rollbackRequest(recipe, recipe.variables());
        return command(
                NextCommand.Purpose.RUN_AGAIN,
                arguments("run", limit.map(next::withLimit).orElse(next)),
                recipe.inputs());
    }
}
