package dev.rappel.ansible.plugin;

import dev.rappel.ansible.bridge.AnsibleBridge;
import dev.rappel.ansible.bridge.AnsibleWorker;
import dev.rappel.ansible.bridge.WorkerPool;
import dev.rappel.ansible.jinja.JinjaTemplate;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.ExternalPlugins;
import dev.rappel.ansible.jinja.runtime.ExternalPlugins.Call;
import dev.rappel.ansible.jinja.runtime.ExternalPlugins.Reference;
import dev.rappel.engine.playbook.model.TaskScope;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DeferredLookups;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The Jinja plugins that ansible-core has for one playbook. It is thread-safe. */
public final class InstalledPlugins {
    private final AnsibleBridge bridge;
    private final WorkerPool workers;
    private final Consumer<Path> onLoad;
    private final Map<Name, JsonNode> descriptions = new ConcurrentHashMap<>();
    private final Map<HostCall, PluginCall.Memo> results = new ConcurrentHashMap<>();

    /** @param directories the number of plugin directories, since a role that is read later may add the plugin */
    private record Name(ExternalPlugins.Type type, String name, int directories) {}

    private record HostCall(String host, Call call) {}

    /** @param onLoad receives the file of each plugin that a template uses */
    public InstalledPlugins(AnsibleBridge bridge, Consumer<Path> onLoad) {
        this.bridge = bridge;
        this.workers = new WorkerPool(bridge);
        this.onLoad = onLoad;
    }

    /** Returns why a plugin cannot be called. A rehearsal cannot tell, and accepts every name. */
    public Optional<Diagnostic> findProblem(Reference plugin) {
        if (bridge.isRehearsal()) {
            return Optional.empty();
        }
        try {
            JsonNode description = describe(plugin);
            if (!description.has("known")) {
                return Optional.empty();
            }
            List<String> broken = description
                    .path("broken")
                    .valueStream()
                    .map(each -> each.asString(""))
                    .toList();
            if (!broken.isEmpty()) {
                return Optional.of(plugin.unsupported()
                        .note(String.join("; ", broken))
                        .help("install what the plugin needs into the Python of ansible-core"));
            }
            List<String> known = description
                    .path("known")
                    .valueStream()
                    .map(each -> each.asString(""))
                    .toList();
            return Optional.of(plugin.unsupported()
                    .note("the installed ansible-core does not have it either")
                    .help(DidYouMean.question(plugin.name(), known)
                            .orElse("check the spelling, or install its collection with `ansible-galaxy`")));
        } catch (Failure failure) {
            return Optional.of(bridge.remedy()
                    .map(remedy -> DidYouMean.within(1, plugin.name(), JinjaTemplate.builtInNames(plugin.type()))
                            .filter(near -> !near.equals(plugin.name()))
                            .map(near -> "did you mean `" + near + "`? Otherwise, " + remedy)
                            .orElse(remedy))
                    .map(plugin.unsupported()::help)
                    .orElseGet(() -> PluginCall.withHelp(plugin.unsupported().note(failure.getMessage()), failure)));
        } catch (InterruptedException _) {
            return Optional.of(PluginCall.interrupted(plugin));
        }
    }

    private JsonNode describe(Reference plugin) throws Failure, InterruptedException {
        Name name = new Name(plugin.type(), plugin.name(), bridge.directoryCount());
        JsonNode description = descriptions.get(name);
        if (description == null) {
            ObjectNode request = AnsibleWorker.request("rappel_jinja.describe")
                    .put("kind", plugin.type().label())
                    .put("name", plugin.name());
            description = workers.call(request, AnsibleBridge.LOAD_TIMEOUT, AnsibleWorker.Responder.NONE);
            description.path("files").forEach(file -> onLoad.accept(Path.of(file.asString(""))));
            descriptions.put(name, description);
        }
        return description;
    }

    /**
     * Calls a lookup once for each use. It may have effects, so its result is unknown unless the run is executing a task.
     *
     * @param context distinguishes the uses of one template in a task
     */
    public Binding lookUp(
            Call call, Optional<DeferredLookups> lookups, String context, Function<String, Binding> variables) {
        if (bridge.isRehearsal()) {
            return new Binding.Unknown(TaskScope.NEEDS_ANSIBLE);
        }
        return lookups.map(running ->
                        new LookupCall(call, new PluginCall(workers, call, variables)).runOnce(running, context))
                .orElseGet(() -> new Binding.Unknown(
                        DeferredLookups.NAME_PREFIX + "`" + call.plugin().name() + "`"));
    }

    /**
     * Calls a filter or a test. A filter's result is kept while the variables that it has read are the same, so that a
     * plan and its run agree even on a random salt. A test may examine files that the run changes.
     */
    public Binding call(Call call, String host, Function<String, Binding> variables) {
        if (bridge.isRehearsal()) {
            return new Binding.Unknown(TaskScope.NEEDS_ANSIBLE);
        }
        HostCall key = new HostCall(host, call);
        PluginCall.Memo kept = results.get(key);
        if (kept != null && new PluginCall(workers, call, variables).repeats(kept)) {
            return kept.result();
        }
        PluginCall evaluation = new PluginCall(workers, call, variables);
        Binding result = evaluation.run();
        if (result instanceof Binding.Failed || call.plugin().type() != ExternalPlugins.Type.FILTER) {
            return result;
        }
        PluginCall.Memo memo = evaluation.memo(result);
        return results.merge(key, memo, (first, _) -> first.answers().isEmpty() ? first : memo)
                .result();
    }
}
