package dev.rappel.cli.session;

import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.config.AnsibleSetting;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.plan.AdHocTask;
import dev.rappel.engine.plan.ClusterSelection;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.playbook.model.TagSelection;
import dev.rappel.engine.secret.SecretMasker;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.syntax.ShellWords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options that select hosts, variables and tasks, shared by all commands that read playbooks. */
@OptionGroup(Heading.PLAYBOOK)
public final class PlaybookOptions {
    @Mixin
    private InventoryOptions hosts = new InventoryOptions();

    @Option(
            names = {"-t", "--tags"},
            paramLabel = "TAG,…",
            description = "Run only tasks with these tags.")
    private List<String> tags = new ArrayList<>();

    @Option(names = "--skip-tags", paramLabel = "TAG,…", description = "Skip tasks with these tags.")
    private List<String> skipTags = new ArrayList<>();

    @Mixin
    private AnsibleOptions ansible = new AnsibleOptions();

    @Mixin
    private AcceptOption accept = new AcceptOption();

    /** The acceptances that do not come from this command line. */
    private Acceptances inherited = Acceptances.NONE;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    private Optional<AdHocTask> task = Optional.empty();
    private Optional<ClusterSelection> cluster = Optional.empty();
    private Optional<Inventory> inventory = Optional.empty();

    /** Returns options that select all tasks on the given hosts. */
    public static PlaybookOptions of(InventoryOptions hosts) {
        PlaybookOptions options = new PlaybookOptions();
        options.hosts = hosts;
        return options;
    }

    /** Returns options that run one task instead of playbooks. */
    public static PlaybookOptions of(AdHocTask task, InventoryOptions hosts, AnsibleOptions ansible) {
        PlaybookOptions options = of(hosts);
        options.ansible = ansible;
        options.task = Optional.of(task);
        return options;
    }

    /** Returns the options that a plan was created with; those in {@code access} take precedence. */
    static PlaybookOptions of(PlanRequest request, AccessOptions access) {
        access.inherit(request.access());
        PlaybookOptions options =
                of(new InventoryOptions(request.inventories(), request.extra(), request.limit(), access));
        options.tags = List.copyOf(request.tags());
        options.skipTags = List.copyOf(request.skipTags());
        options.ansible = AnsibleOptions.of(request);
        options.task = request.task();
        options.cluster = request.cluster();
        options.inherited = request.accepted();
        return options;
    }

    /** Keeps the playbooks that are read with these options, or with copies of them, from starting ansible-core. */
    public void markRehearsal() {
        hosts.access().inputs().markRehearsal();
    }

    /** Adds acceptances, and returns this object. */
    public PlaybookOptions accepting(Acceptances more) {
        inherited = inherited.and(more);
        return this;
    }

    Acceptances accepted() {
        return inherited.and(accept.acceptances());
    }

    /** Whether {@code -e} was given. */
    public boolean hasExtra() {
        return !hosts.extra().isEmpty();
    }

    /** Whether {@code -i} was given. */
    public boolean hasInventory() {
        return !hosts.inventories().isEmpty();
    }

    /** Returns a copy with another inventory, and more variables for its hosts and for {@code -e}. */
    public PlaybookOptions on(Path inventory, Map<String, List<InventoryVariable>> hostVariables, List<String> extra) {
        return with(hosts.on(inventory.toString(), hostVariables, extra));
    }

    public Optional<String> limit() {
        return hosts.limit();
    }

    /** Returns a copy with another limit. */
    public PlaybookOptions withLimit(String limit) {
        PlaybookOptions options = with(hosts.with(Optional.of(limit), hosts.extra()));
        options.task = task;
        options.cluster = cluster;
        return options;
    }

    /** Returns a copy for a playbook that has none of the run's tags. */
    public PlaybookOptions withoutTags() {
        PlaybookOptions options = with(hosts);
        options.tags = new ArrayList<>();
        options.skipTags = new ArrayList<>();
        options.task = task;
        options.cluster = cluster;
        return options;
    }

    private PlaybookOptions with(InventoryOptions otherHosts) {
        PlaybookOptions options = of(otherHosts);
        options.tags = tags;
        options.skipTags = skipTags;
        options.ansible = ansible;
        options.command = command;
        options.inherited = accepted();
        return options;
    }

    /** Returns a copy whose playbooks see only one cluster of the inventory. */
    public PlaybookOptions forCluster(ClusterSelection selection) {
        PlaybookOptions options = with(hosts);
        options.cluster = Optional.of(selection);
        return options;
    }

    /** Like {@link #forCluster(ClusterSelection)}, with the cluster's inventory already read, and another limit. */
    public PlaybookOptions forCluster(ClusterSelection selection, Inventory own, Optional<String> limit) {
        PlaybookOptions options = forCluster(selection);
        options.hosts = hosts.with(limit, hosts.extra());
        options.inventory = Optional.of(own);
        return options;
    }

    /** Reads only the inventories; empty if there are none, or they are invalid. */
    public Optional<Inventory> readInventory(DiagnosticCollector problems) throws Failure, InterruptedException {
        return new PlaybookLoader(List.of(), Optional.empty(), this, false, 0).loadInventory(problems);
    }

    Optional<ClusterSelection> cluster() {
        return cluster;
    }

    /** Returns the inventory if it need not be read. */
    Optional<Inventory> inventory() {
        return inventory;
    }

    /** Returns the options of another request on the same hosts. */
    public PlaybookOptions forRequest(PlanRequest request) {
        PlaybookOptions options = of(request, hosts.access());
        options.hosts = hosts.with(request.limit(), request.extra());
        return options;
    }

    /** Returns the options for a native playbook of Rappel's own, with the same inventory and variables but no limit. */
    public PlaybookOptions forOwnPlaybook(DiagnosticCollector problems) {
        ansible.configure(hosts, problems);
        PlaybookOptions options = of(hosts.with(Optional.empty(), hosts.extra()));
        options.ansible = ansible.withNativeLanguage();
        return options;
    }

    InventoryOptions hosts() {
        return hosts;
    }

    Optional<AdHocTask> task() {
        return task;
    }

    AnsibleOptions ansible() {
        return ansible;
    }

    TagSelection selection() {
        return new TagSelection(
                withConfigured(tags, AnsibleSetting.RUN_TAGS), withConfigured(skipTags, AnsibleSetting.SKIP_TAGS));
    }

    /** As in Ansible, the options add to the tags of the configuration. */
    private Set<String> withConfigured(List<String> given, AnsibleSetting setting) {
        return splitTags(Stream.concat(ansible.config().list(setting).stream(), given.stream())
                .toList());
    }

    /**
     * Whether no option selects hosts or tasks. The selection cannot be changed when running a saved plan.
     */
    boolean onlyExtra() {
        return hosts.inventories().isEmpty() && hosts.limit().isEmpty() && tags.isEmpty() && skipTags.isEmpty();
    }

    /** Returns the help that repeats the command with {@code --ansible}. */
    String ansibleRemedy(List<Path> playbooks, boolean become) {
        List<String> arguments = new ArrayList<>();
        arguments.add(List.of("check", "run").contains(command.name()) ? command.name() : "plan");
        // A playbook that cannot be read cannot tell which values are secret.
        Set<String> values = hosts.extra().stream()
                .filter(extra -> !extra.strip().startsWith("@"))
                .collect(Collectors.toSet());
        for (String argument : toRequest(playbooks, become).arguments()) {
            arguments.add(arguments.getLast().equals("-e") && values.contains(argument) ? SecretMasker.MASK : argument);
        }
        arguments.add("--ansible");
        return "read it with `--ansible`" + (values.isEmpty() ? "" : ", filling in the `-e` values") + ": `rappel "
                + ShellWords.join(arguments) + "`";
    }

    public PlanRequest toRequest(List<Path> playbooks, boolean become) {
        return new PlanRequest(
                playbooks.stream().map(LocalPaths::asWritten).toList(),
                hosts.inventories(),
                hosts.limit(),
                hosts.extra().stream().map(PlaybookOptions::withAbsolutePath).toList(),
                tags,
                skipTags,
                become,
                hosts.access().settings(),
                ansible.isEnabled(),
                ansible.config(),
                task,
                cluster,
                accepted());
    }

    /**
     * Makes the path in {@code @FILE} absolute, since a saved plan may be run from another
     * directory.
     */
    public static String withAbsolutePath(String extra) {
        return mapFileArgument(extra, LocalPaths::absolute);
    }

    /** Maps the path of an {@code @FILE} argument, and returns any other argument unchanged. */
    static String mapFileArgument(String argument, UnaryOperator<String> file) {
        String text = argument.strip();
        return text.startsWith("@") ? "@" + file.apply(text.substring(1).strip()) : argument;
    }

    private static Set<String> splitTags(List<String> options) {
        return options.stream()
                .flatMap(o -> Arrays.stream(o.split(",")))
                .map(String::strip)
                .filter(w -> !w.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
