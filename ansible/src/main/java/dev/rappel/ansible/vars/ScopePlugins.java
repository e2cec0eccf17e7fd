package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.ExternalPlugins;
import dev.rappel.ansible.plugin.InstalledPlugins;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.text.Diagnostic;
import java.util.Optional;

/** The plugins of ansible-core, with the variables of one scope. */
record ScopePlugins(HostScope scope) implements ExternalPlugins {
    @Override
    public Optional<Diagnostic> findProblem(Reference plugin) {
        return installed().findProblem(plugin);
    }

    @Override
    public Binding call(Call call) {
        String host = scope.host().map(Host::name).orElse("");
        return call.plugin().type() == ExternalPlugins.Type.LOOKUP
                ? installed().lookUp(call, scope.deferredLookups(), host + " " + scope.itemIndex(), scope::lookup)
                : installed().call(call, host, scope::lookup);
    }

    private InstalledPlugins installed() {
        return scope.play().playbook().plugins();
    }
}
