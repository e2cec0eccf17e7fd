package dev.rappel.modules.system;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.config.ConfigChange;
import dev.rappel.modules.config.ConfigModule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Installs, selects or removes an alternative. */
public final class AlternativesModule extends ConfigModule<AlternativesArguments, AlternativesModule.Observed>
        implements Remover<AlternativesArguments, AlternativesModule.Observed> {
    /** Flushes the links and the database, which update-alternatives does not. */
    private static final String FLUSH = ShellResource.DURABLE + """
        trap 'flush /etc/alternatives /var/lib/dpkg/alternatives /var/lib/alternatives /usr/bin "$2"' EXIT
        """;

    private static final String QUERY = ScriptFactory.text(AlternativesModule.class, "alternatives.sh");
    private static final int DEFAULT_PRIORITY = 50;

    /**
     * The observed state.
     *
     * @param outdated whether an earlier task changes the same link group
     */
    public record Observed(boolean root, boolean pathExists, LinkGroup group, boolean outdated) {}

    public static final ModuleSpec<AlternativesArguments> SPEC =
            ModuleSpec.of("alternatives", AlternativesArguments.class, """
        Installs, selects or removes an alternative with `update-alternatives`.\
        """, """
        - name: Use the legacy iptables
          alternatives:
            name: iptables
            path: /usr/sbin/iptables-legacy
          become: true
        """);

    @Override
    public ModuleSpec<AlternativesArguments> spec() {
        return SPEC;
    }

    @Override
    protected Observed read(HostAccess host, ModuleCall<AlternativesArguments> call)
            throws Failure, InterruptedException {
        ScriptResult reply = host.run(
                ScriptFactory.reading(QUERY, call.args().name(), call.args().path()));
        Map<String, String> output = ScriptFactory.parseOutput(reply, "cannot list the host's alternatives");
        return new Observed(
                output.getOrDefault("me", "").equals("0"),
                output.containsKey("exists"),
                LinkGroup.parse(reply.out()),
                false);
    }

    @Override
    public Observed predict(Observed observed, ModuleCall<AlternativesArguments> call, List<Act> earlier) {
        return new Observed(
                observed.root(),
                observed.pathExists(),
                observed.group(),
                call.done().isEmpty()
                        && earlier.stream().anyMatch(act -> act.subject().equals(subject(call.args()))));
    }

    /** Later tasks may use the links. */
    @Override
    public boolean changesAnything(ModuleCall<AlternativesArguments> call, List<Act> acts) {
        return true;
    }

    private static String subject(AlternativesArguments args) {
        return "alternative " + args.name();
    }

    @Override
    public List<String> removals(ModuleCall<AlternativesArguments> call) {
        AlternativesArguments args = call.args();
        return args.state() == AlternativesArguments.State.ABSENT
                ? List.of(args.path() + " from " + subject(args))
                : List.of();
    }

    @Override
    protected void plan(Observed state, ModuleCall<AlternativesArguments> call, ConfigChange change) {
        AlternativesArguments args = call.args();
        LinkGroup group = state.group();
        if (state.outdated()) {
            change.block("an earlier task changes " + subject(args), "run that task first", Change.Lifted.BY_ACTS);
        }
        Optional<LinkGroup.Alternative> existing =
                Optional.ofNullable(group.alternatives().get(args.path()));
        List<String> messages = new ArrayList<>();
        boolean selects = args.state() == AlternativesArguments.State.SELECTED
                && !group.current().equals(Optional.of(args.path()));
        if (args.state() == AlternativesArguments.State.ABSENT) {
            existing.ifPresent(old -> add(
                    change,
                    messages,
                    Act.Kind.REMOVE,
                    args,
                    "remove " + args.path(),
                    run("--remove", args.name(), args.path()),
                    reinstall(args, group, old)));
        } else if (existing.filter(old -> args.priority().orElse(old.priority()) == old.priority()
                        && args.subcommands().map(old::has).orElse(true))
                .isEmpty()) {
            Optional<String> link = args.link().or(group::link);
            if (!state.pathExists()) {
                change.block(
                        "no such file: " + args.path(),
                        "install it in an earlier task, or correct `path`",
                        Change.Lifted.BY_ACTS);
            } else if (link.isEmpty()) {
                change.block(
                        "the host does not report the link of " + args.name(), "set `link`", Change.Lifted.BY_PROGRAMS);
            }
            int priority = args.priority()
                    .or(() -> existing.map(LinkGroup.Alternative::priority))
                    .orElse(DEFAULT_PRIORITY);
            add(
                    change,
                    messages,
                    existing.isEmpty() ? Act.Kind.CREATE : Act.Kind.CHANGE,
                    args,
                    "install " + args.path() + " with priority " + priority,
                    install(
                            args,
                            link.orElse(""),
                            new LinkGroup.Alternative(
                                    priority, args.subcommands().orElse(List.of())),
                            selects),
                    existing.map(old -> reinstall(args, group, old))
                            .orElse(Optional.of(ScriptFactory.step(
                                    "! update-alternatives --display \"$1\" | grep -qF \"$2 - \" || update-alternatives --remove \"$1\" \"$2\"",
                                    args.name(),
                                    args.path()))));
        }
        if (selects) {
            add(
                    change,
                    messages,
                    Act.Kind.CHANGE,
                    args,
                    group.current().map(old -> old + " → ").orElse("select ") + args.path(),
                    run("--set", args.name(), args.path()),
                    Optional.of(select(args, group)));
        } else if (args.state() == AlternativesArguments.State.AUTO && group.manual()) {
            add(
                    change,
                    messages,
                    Act.Kind.CHANGE,
                    args,
                    "manual → auto",
                    run("--auto", args.name()),
                    Optional.of(select(args, group)));
        }
        if (group.current().isPresent()) {
            change.afterUndo(select(args, group));
        }
        change.requireRoot(state.root(), "change alternatives");
        change.outcome().put("msg", String.join("; ", messages));
    }

    private static void add(
            ConfigChange change,
            List<String> messages,
            Act.Kind kind,
            AlternativesArguments args,
            String description,
            Step step,
            Optional<Step> revert) {
        messages.add(description);
        Act act = Act.quiet(kind, subject(args), description, step);
        if (revert.isPresent()) {
            change.add(act, revert.get());
        } else {
            change.addIrreversible(act, "the host does not report the links of " + args.name());
        }
    }

    /** Returns the step that restores an alternative; empty if its links are unknown. */
    private static Optional<Step> reinstall(AlternativesArguments args, LinkGroup group, LinkGroup.Alternative old) {
        return group.link()
                .or(args::link)
                .filter(_ ->
                        old.subcommands().stream().noneMatch(one -> one.link().isEmpty()))
                .map(link -> install(args, link, old, false));
    }

    /** Returns the step that restores the group's choice. */
    private static Step select(AlternativesArguments args, LinkGroup group) {
        return group.current()
                .filter(_ -> group.manual())
                .map(path -> run("--set", args.name(), path))
                .orElse(ScriptFactory.step(
                        "! update-alternatives --display \"$1\" > /dev/null 2>&1 || update-alternatives --auto \"$1\"",
                        args.name()));
    }

    /**
     * @param selects whether to select the alternative in the same step. Installing may make it the automatic choice,
     *     so a run that was killed before a separate step would find nothing left to select.
     */
    private static Step install(
            AlternativesArguments args, String link, LinkGroup.Alternative alternative, boolean selects) {
        List<String> words =
                new ArrayList<>(List.of("--install", link, args.name(), args.path(), "" + alternative.priority()));
        alternative.subcommands().forEach(one -> words.addAll(List.of("--slave", one.link(), one.name(), one.path())));
        String[] arguments = words.toArray(String[]::new);
        return selects
                ? ScriptFactory.step(
                        FLUSH + "update-alternatives \"$@\" && update-alternatives --set \"$3\" \"$4\"", arguments)
                : run(arguments);
    }

    private static Step run(String... arguments) {
        return ScriptFactory.step(FLUSH + "update-alternatives \"$@\"", arguments);
    }
}
