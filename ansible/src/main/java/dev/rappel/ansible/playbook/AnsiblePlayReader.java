package dev.rappel.ansible.playbook;

import dev.rappel.ansible.task.Keywords;
import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.task.TaskContext;
import dev.rappel.ansible.vars.AnsibleTaskScope;
import dev.rappel.ansible.vars.Layer;
import dev.rappel.ansible.vars.PlayVariables;
import dev.rappel.ansible.vars.RuntimeGroups;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.ansible.vars.VariableStack;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.VariableOrigin;
import dev.rappel.engine.inventory.pattern.HostPattern;
import dev.rappel.engine.playbook.model.BecomeSettings;
import dev.rappel.engine.playbook.model.EnabledGuards;
import dev.rappel.engine.playbook.model.HostSelection;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.PlayNames;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.playbook.model.TaskScope;
import dev.rappel.engine.playbook.model.TaskSequence;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads one play. */
final class AnsiblePlayReader {
    private static final Set<String> KEYWORDS = Keywords.union(Keywords.COMMON, Keywords.words("""
        allow_outage fact_path force_handlers gather_facts gather_subset gather_timeout handlers hosts
        max_fail_percentage order post_tasks pre_tasks roles serial strategy tasks validate_argspec vars_files
        vars_prompt"""));

    private final PlaybookState playbook;
    private final YamlNode.Mapping node;
    private final Path file;
    private final List<YamlNode.Mapping> imports;
    private final SourceSpan span;
    private final List<InventoryVariable> definitions = new ArrayList<>();
    private final List<YamlNode> hostDependentFiles = new ArrayList<>();

    /** @param imports the enclosing {@code import_playbook} entries, outermost first */
    AnsiblePlayReader(PlaybookState playbook, YamlNode.Mapping node, Path file, List<YamlNode.Mapping> imports) {
        this.playbook = playbook;
        this.node = withCurrentSpelling(node);
        this.file = file;
        this.imports = imports;
        this.span = Nodes.start(node);
    }

    /** Ansible still accepts {@code user} for {@code remote_user}. */
    private static YamlNode.Mapping withCurrentSpelling(YamlNode.Mapping play) {
        return new YamlNode.Mapping(
                play.entries().stream()
                        .map(entry -> entry.key().text().equals("user")
                                ? new YamlNode.Entry(
                                        Nodes.string("remote_user", entry.key().span()), entry.value())
                                : entry)
                        .toList(),
                play.span());
    }

    /** Returns empty if the inventory has no host for the play. */
    Optional<Play> read() throws Refusal {
        Keywords.check(node, KEYWORDS, "a play");
        rejectUnsupported();
        PlaybookContext context = playbook.context();
        Path directory = YamlFiles.directoryOf(file);
        playbook.variables().bridge().addPlaybookDirectory(directory);
        playbook.variables().factMentions().addHome(directory);
        Optional<Inventory> inventory = context.inventory()
                .map(all -> playbook.withPlaybookVars(all, directory))
                .map(this::withLocalConnection);
        RuntimeGroups groups = playbook.variables().groups();
        inventory.ifPresent(all -> groups.addPlaybookDirectory(directory, all));
        PlayVariables variables =
                new PlayVariables(playbook.variables(), inventory, MagicVariables.ofRun(context, directory));
        TaskSequence sequence = new TaskSequence(span);
        ExpansionPoint place = new ExpansionPoint(
                        new TaskContext(VariableStack.of(variables), keywords(), List.of()),
                        List.of(),
                        List.of(),
                        false,
                        new PlayOutput(sequence))
                .inFile(file);
        StaticValues hostless = new StaticValues(List.of(), groups.keys());
        readVariables(place, hostless);
        PlaySettings settings = new PlaySettings(node, hostless, place.variables());
        HostPattern pattern = settings.pattern(playbook.problems());
        UnaryOperator<List<Host>> order = settings.order();
        Optional<RuntimeHosts> selection = inventory.flatMap(all -> RuntimeHosts.of(pattern, all, playbook, order));
        List<Host> hosts = selection
                .map(RuntimeHosts::candidates)
                .orElseGet(() ->
                        order.apply(inventory.map(all -> select(pattern, all)).orElse(List.of())));
        if (inventory.isPresent() && hosts.isEmpty()) {
            return Optional.empty();
        }
        Strategy strategy = settings.strategy();
        Optional<String> name = Nodes.get(node, "name").map(written -> title(written, hostless, place));
        TaskExpander expander = new TaskExpander(
                playbook, new StaticValues(hosts, playbook.variables().assigned()), directory, strategy.rolls());
        List<RoleUse> roles = expander.roles().load(YamlFiles.list(Nodes.get(node, "roles"), "roles"), place);
        variables.describe(
                MagicVariables.ofPlay(name.orElse(pattern.text()), hosts, selection, strategy, roles, expander.meta()));
        if (settings.flag("gather_facts", context.ansible().config().gathersByDefault())
                && (Nodes.get(node, "tags").isEmpty() || expander.isSelected(place))) {
            expander.gatherFacts(place, node);
        }
        expandTasks(expander, roles, place);
        List<RoleUse> named = Stream.concat(roles.stream(), expander.roles().imported().stream())
                .toList();
        variables.describe(
                MagicVariables.ofPlay(name.orElse(pattern.text()), hosts, selection, strategy, named, expander.meta()));
        TaskSequence.Built built = sequence.build(expander.roles().handlers().build());
        TaskScope playScope = new AnsibleTaskScope(VariableStack.of(variables), List.of(), span);
        if (selection.isPresent()) {
            built = built.within(selection.get().isSelected(playbook.newKey(span), playScope, span));
        }
        return Optional.of(new Play(
                name,
                pattern.text(),
                hosts.stream().map(Host::name).toList(),
                selection.map(HostSelection.class::cast),
                connectionVariables(
                        inventory.isPresent() ? Optional.of(settings.withLogin(inventory.get())) : inventory,
                        playScope),
                new BecomeSettings(Optional.empty(), Optional.empty()),
                strategy,
                Set.of(),
                settings.flag("ignore_unreachable", false)
                        || expander.firstContact().ignoresUnreachable(),
                settings.flag("allow_outage", false),
                Optional.empty(),
                List.of(),
                built.tasks(),
                built.listeners(),
                EnabledGuards.NONE,
                span));
    }

    /** Applies {@code connection: local} to a play for localhost, which the inventory may list without it. */
    private Inventory withLocalConnection(Inventory inventory) {
        boolean isLocal = Nodes.get(node, "connection")
                        .map(String::valueOf)
                        .filter("local"::equals)
                        .isPresent()
                && Nodes.get(node, "hosts")
                        .map(String::valueOf)
                        .filter(Inventory.LOCALHOST_NAMES::contains)
                        .isPresent();
        return isLocal
                ? inventory.withDefaults(
                        List.of(new InventoryVariable("ansible_connection", new Value.Text("local"), span)))
                : inventory;
    }

    private void expandTasks(TaskExpander expander, List<RoleUse> roles, ExpansionPoint place) throws Refusal {
        for (YamlNode name : hostDependentFiles) {
            expander.variableIncludes().includeVarsFile(name, place);
        }
        roles.forEach(role -> expander.roles().addHandlers(role, place));
        expander.roles().handlers().add(section("handlers"), place);
        expander.expand(section("pre_tasks"), place);
        expander.meta().flush(place, span);
        roles.forEach(role -> expander.roles().expand(role, place));
        expander.expand(section("tasks"), place);
        expander.meta().flush(place, span);
        expander.expand(section("post_tasks"), place);
        expander.meta().flush(place, span);
    }

    private List<YamlNode> section(String keyword) throws Refusal {
        return YamlFiles.list(Nodes.get(node, keyword), "tasks");
    }

    private void rejectUnsupported() throws Refusal {
        Optional<YamlNode> validation = Nodes.get(node, "validate_argspec").filter(value -> !Nodes.is(value, false));
        if (validation.isPresent()) {
            throw Refusal.unsupported("`validate_argspec`", Nodes.start(validation.get()))
                    .help("remove it, and check the variables with `assert`");
        }
        for (YamlNode prompt : Nodes.elements(node, "vars_prompt")) {
            String name = Nodes.get(Nodes.mapping(prompt, "a prompt"), "name")
                    .map(String::valueOf)
                    .orElse("NAME");
            if (playbook.context().extra().stream()
                    .noneMatch(variable -> variable.name().equals(name))) {
                throw Refusal.unsupported("`vars_prompt`", Nodes.start(prompt))
                        .help("pass the value with `-e " + name + "=VALUE`");
            }
        }
    }

    /** Returns the keywords that tasks inherit. The play's variables and login apply to its connections instead. */
    private Keywords keywords() {
        Keywords configured = ConfiguredKeywords.of(playbook.context().ansible().config(), span);
        // As in Ansible, a playbook's own collection is searched first.
        Keywords keywords = RoleFinder.collectionOf(
                        YamlFiles.directoryOf(file), playbook.context().ansible())
                .map(name -> new YamlNode.Entry(Nodes.string("collections", span), Nodes.string(name, span)))
                .map(entry -> configured.with(new YamlNode.Mapping(List.of(entry), span)))
                .orElse(configured);
        for (YamlNode.Mapping source : sources()) {
            keywords = keywords.with(Nodes.only(
                    source,
                    entry -> !entry.key().text().equals("vars")
                            && !PlaySettings.CONNECTION.containsKey(entry.key().text())));
        }
        return keywords;
    }

    private List<YamlNode.Mapping> sources() {
        return Stream.concat(imports.stream(), Stream.of(node)).toList();
    }

    private void readVariables(ExpansionPoint place, StaticValues statics) throws Refusal {
        for (YamlNode.Mapping source : sources().reversed()) {
            definitions.addAll(YamlFiles.definitions(source));
        }
        place.variables().play().add(Layer.of(definitions));
        for (YamlNode name : Nodes.elements(node, "vars_files")) {
            Optional<List<String>> names =
                    hostDependentFiles.isEmpty() ? evaluate(name, statics, place) : Optional.empty();
            if (names.isEmpty()) {
                hostDependentFiles.add(name);
                continue;
            }
            Path found = VariableIncludes.find(names.get(), place.searchPath())
                    .orElseThrow(() ->
                            new Refusal(YamlFiles.missing(String.join("` or `", names.get()), Nodes.start(name))));
            place.variables().play().add(playbook.files().variables(found));
            definitions.addAll(playbook.files().definitions(found));
        }
        playbook.checkSpelling(definitions);
    }

    private static Optional<List<String>> evaluate(YamlNode name, StaticValues statics, ExpansionPoint place) {
        // With a default, a variable of the host would seem to be undefined.
        if (Templates.containsTemplate(name) && name.span().text().matches("(?s).*\\b(default|d|defined)\\b.*")) {
            return Optional.empty();
        }
        try {
            return Optional.of(statics.texts(name, place.variables()));
        } catch (Refusal dependsOnHost) {
            return Optional.empty();
        }
    }

    private static String title(YamlNode name, StaticValues statics, ExpansionPoint place) {
        try {
            return statics.text(name, place.variables());
        } catch (Refusal dependsOnHost) {
            return name.span().text();
        }
    }

    /** As in Ansible, a pattern that matches nothing is only a warning. */
    private List<Host> select(HostPattern pattern, Inventory inventory) {
        List<Host> all = pattern.selectAny(inventory, playbook.problems());
        // A limit may leave a play without hosts, so only its unknown names are reported.
        playbook.context().limit().ifPresent(limit -> limit.pattern().selectAny(inventory, playbook.problems()));
        return playbook.context()
                .limit()
                .map(limit -> pattern.matching(inventory, Optional.of(limit)))
                .orElse(all);
    }

    /** Returns the variables from which the engine derives the connections to the play's hosts. */
    private PlayNames connectionVariables(Optional<Inventory> inventory, TaskScope scope) {
        return PlayNames.untyped(
                inventory,
                VariableLayers.Layer.of(new VariableOrigin(VariableOrigin.Kind.PLAY, ""), definitions),
                VariableLayers.Layer.of(
                        new VariableOrigin(VariableOrigin.Kind.EXTRA, ""),
                        playbook.context().extra()),
                scope);
    }
}
