package dev.rappel.ansible.vars;

import dev.rappel.ansible.bridge.AnsibleBridge;
import dev.rappel.ansible.jinja.LocalFiles;
import dev.rappel.ansible.plugin.InstalledPlugins;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;

/**
 * The variable sources that all plays of a playbook share. It is filled while the playbook is read, and is thread-safe
 * afterwards.
 */
public final class PlaybookVariables {
    private final AnsibleConfig config;
    private final boolean mergesMappings;
    private final Layer extra;
    private final LocalFiles files;
    private final AnsibleBridge bridge;
    private final InstalledPlugins plugins;
    private final RuntimeGroups groups;
    private final Map<InventoryVariable, Evaluable> compiled = Collections.synchronizedMap(new IdentityHashMap<>());
    private final Map<YamlNode, JinjaExpression> conditions = Collections.synchronizedMap(new IdentityHashMap<>());
    private LayerGroup included = LayerGroup.dependingOnTasks();
    private LayerGroup pendingFacts = LayerGroup.of(List.of());
    private final Set<String> lateFacts = new ConcurrentSkipListSet<>();
    private final Set<String> usedBySettings = ConcurrentHashMap.newKeySet();
    private final Set<String> assigned = new LinkedHashSet<>();
    private final Set<String> sources = ConcurrentHashMap.newKeySet();
    private final FactMentions factMentions = new FactMentions(this::sources);
    private final Set<String> literalFacts = ConcurrentHashMap.newKeySet();

    private final KeptValues keptValues = new KeptValues();
    private int otherChanges;

    /** @param extra the {@code -e} variables */
    public PlaybookVariables(
            List<InventoryVariable> extra,
            LocalFiles files,
            AnsibleBridge bridge,
            RuntimeGroups groups,
            AnsibleConfig config) {
        this.config = config;
        this.mergesMappings = config.mergesMappings();
        this.groups = groups;
        assigned.addAll(groups.keys());
        this.bridge = bridge;
        this.plugins = new InstalledPlugins(bridge, this::addSource);
        this.extra = Layer.of(extra);
        this.files = files;
    }

    public AnsibleConfig config() {
        return config;
    }

    boolean mergesMappings() {
        return mergesMappings;
    }

    public RuntimeGroups groups() {
        return groups;
    }

    Layer extra() {
        return extra;
    }

    public LocalFiles files() {
        return files;
    }

    public AnsibleBridge bridge() {
        return bridge;
    }

    public FactMentions factMentions() {
        return factMentions;
    }

    /** Returns the modifiable set of the texts that {@code set_fact} tasks have as literal values. */
    public Set<String> literalFacts() {
        return literalFacts;
    }

    KeptValues keptValues() {
        return keptValues;
    }

    /** Returns a number that grows with every addition that may change a value without adding a layer. */
    int revision() {
        return groups.count() + bridge.modules().size() + literalFacts.size() + usedBySettings.size() + otherChanges;
    }

    /** Notes that the task that has just been read changes what a variable depends on. */
    public void noteChange() {
        otherChanges++;
    }

    InstalledPlugins plugins() {
        return plugins;
    }

    Evaluable compile(InventoryVariable variable) {
        return compiled.computeIfAbsent(variable, Templates::of);
    }

    /** Compiles a condition once, however many tasks inherit it and however often their file is included. */
    public JinjaExpression condition(YamlNode node, Function<YamlNode, JinjaExpression> compiler) {
        return conditions.computeIfAbsent(node, compiler);
    }

    /** Adds the variables of an {@code include_vars} task, which outlast its play. */
    public void addIncluded(Layer layer) {
        included = included.plus(List.of(layer));
        noteChange();
    }

    Layer included() {
        return included;
    }

    /** Adds a {@code set_fact} whose names are evaluated during the run. */
    public void addPendingFacts(PendingVariables facts) {
        pendingFacts = pendingFacts.plus(List.of(facts));
        noteChange();
    }

    Layer pendingFacts() {
        return pendingFacts;
    }

    /** Records a name that such a task has evaluated to. */
    public void addLateFact(String name) {
        lateFacts.add(name);
    }

    Set<String> lateFacts() {
        return lateFacts;
    }

    /** Returns the modifiable set of pending variables that a guard's setting has referred to. */
    Set<String> usedBySettings() {
        return usedBySettings;
    }

    /** Records the variables that a task may set. */
    public void addAssigned(Collection<String> names) {
        assigned.addAll(names);
    }

    /** Returns the variables that the tasks read so far may set. */
    public Set<String> assigned() {
        return Collections.unmodifiableSet(assigned);
    }

    /** Records a YAML file that the playbook depends on. */
    public void addSource(Path file) {
        sources.add(file.toString());
    }

    /** Returns the paths of the files read so far. */
    Collection<String> sources() {
        files.used().forEach(this::addSource);
        return Collections.unmodifiableSet(sources);
    }
}
