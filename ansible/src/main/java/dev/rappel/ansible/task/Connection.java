package dev.rappel.ansible.task;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.JinjaErrorCode;
import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.JinjaExpression;
import dev.rappel.ansible.vars.Layer;
import dev.rappel.ansible.vars.Templates;
import dev.rappel.engine.inventory.ConnectionVariables;
import dev.rappel.engine.inventory.VariableOrigin;
import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import dev.rappel.engine.value.YamlNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Compiles where a task runs and as which user. */
public final class Connection {
    private static final Value LOCALHOST = new Value.Text("localhost");
    private static final Value LOCAL = new Value.Text("local");
    private static final String ADDRESS = "ansible_host";
    private static final String DELEGATED_VARIABLES = "ansible_delegated_vars";
    private static final Set<String> SSH = Set.of("ssh", "smart", "paramiko", "paramiko_ssh");
    private static final Set<String> PER_TASK = Set.of("ansible_become", "ansible_become_user");

    /** The keywords about the login and sudo, each with the values that mean what Rappel does. */
    private static final List<Map.Entry<String, String>> LOGIN_KEYWORDS = List.of(
            Map.entry("become_exe", "(/usr/bin/)?sudo"),
            Map.entry("become_flags", AnsibleConfig.SUDO_FLAGS),
            Map.entry("become_method", "sudo"),
            Map.entry("remote_user", "\\{\\{ *ansible_(ssh_)?user *}}"),
            Map.entry("port", "\\{\\{ *ansible_(ssh_)?port *}}"));

    private Connection() {}

    /** Refuses a variable that would change a host's connection in the middle of a run. */
    public static void rejectChange(YamlNode.Entry variable) throws Refusal {
        String name = variable.key().text();
        if (ConnectionVariables.NAMES.contains(name) && !PER_TASK.contains(name)) {
            throw Refusal.unsupported(
                            "setting `" + name + "` during a play",
                            variable.key().span())
                    .help("a run uses one connection to each host: set it in the inventory");
        }
    }

    /** Returns the host that the task is delegated to; it evaluates to null or {@code omit} where there is none. */
    static Optional<JinjaExpression> delegate(Action action, Keywords keywords) throws Refusal {
        boolean local = action.isLocal();
        boolean isDefault = !local;
        Optional<YamlNode> connection = keywords.get("connection");
        for (YamlNode variables : keywords.all("vars")) {
            for (YamlNode.Entry variable : Nodes.mapping(variables, "`vars`").entries()) {
                if (variable.key().text().equals("ansible_connection")) {
                    connection = Optional.of(variable.value());
                    isDefault = false;
                } else {
                    rejectChange(variable);
                }
            }
        }
        if (connection.isPresent()) {
            String name = Action.shortName(Nodes.text(connection.get(), "`connection`"));
            if (!name.equals("local") && !SSH.contains(name)) {
                throw Refusal.unsupported(
                        "the connection `" + name + "`", connection.get().span());
            }
            local |= name.equals("local");
        }
        Optional<JinjaExpression> named = keywords.get("delegate_to")
                .map(node -> JinjaExpression.of(
                        Coercion.to(ValueType.Simple.TEXT, Templates.of(node))
                                .then((host, _) -> new Binding.Known(
                                        host.equals(new Value.Text("")) ? new Value.Nothing() : revealed(host))),
                        node));
        return local
                ? Optional.of(JinjaExpression.of(locally(named, isDefault), Nodes.string("localhost", action.span())))
                : named;
    }

    /** For a task that connects to nothing, ignores a delegate that the inventory lacks. Ansible does not notice it either. */
    static JinjaExpression ifListed(JinjaExpression delegate) {
        Evaluable listed = delegate.evaluable()
                .then((to, scope) -> new Binding.Known(
                        to instanceof Value.Text(String name) && scope.on(name).isEmpty() ? new Value.Nothing() : to));
        return new JinjaExpression(
                listed, delegate.text(), delegate.span(), delegate.names(), delegate.testsForChange());
    }

    /** @param isDefault whether the {@code ansible_connection} of the host or its delegate takes precedence */
    private static Evaluable locally(Optional<JinjaExpression> delegate, boolean isDefault) {
        return scope -> {
            Binding named = delegate.map(to -> to.evaluable().evaluate(scope)).orElseGet(Binding.Omitted::new);
            if (isDefault && connectionOf(target(named, scope)).isPresent()) {
                return named;
            }
            return scope.on("localhost")
                            .filter(host -> !connectionOf(host).equals(Optional.of(LOCAL)))
                            .isEmpty()
                    ? new Binding.Known(LOCALHOST)
                    : new Binding.Failed(Diagnostic.error(
                                    AnsibleErrorCode.UNSUPPORTED,
                                    "a local task is not supported while the inventory reaches localhost over SSH")
                            .help("set `ansible_connection: local` for localhost"));
        };
    }

    private static Optional<Value> connectionOf(HostScope host) {
        return host.inventoryVariables().value("ansible_connection");
    }

    private static HostScope target(Binding delegate, HostScope scope) {
        return delegate instanceof Binding.Known(Value.Text(String name))
                ? scope.on(name).orElse(scope)
                : scope;
    }

    /** Returns the {@code ansible_host} of a delegated task: the delegate's, unless the host has one of its own. */
    static Layer delegatedAddress(JinjaExpression delegate) {
        return Layer.ofEvaluables(Map.of(ADDRESS, scope -> {
                    Value own = scope.host()
                            .<Value>map(host -> new Value.Text(host.name()))
                            .orElse(LOCALHOST);
                    Binding to = delegate.evaluable().evaluate(scope.with(Map.of(ADDRESS, own)));
                    if (!(to instanceof Binding.Known(Value.Text(String name)))) {
                        return to instanceof Binding.Unknown ? to : new Binding.Known(own);
                    }
                    return scope.on(name)
                            .filter(Connection::hasAddress)
                            .map(host -> host.lookup(ADDRESS))
                            .orElse(to);
                }))
                .onlyIf(scope -> new Binding.Known(new Value.Bool(!hasAddress(scope))));
    }

    /** Returns {@code ansible_delegated_vars}, which has the task's variables on its delegate, under that host's name. */
    static Layer delegatedVariables(JinjaExpression delegate) {
        Evaluable variables = delegate.evaluable()
                .then((to, scope) -> to instanceof Value.Text(String name)
                        ? Templates.mapping(new LinkedHashMap<>(Map.of(name, _ -> variablesOn(name, scope))))
                                .evaluate(scope)
                        : new Binding.Undefined(DELEGATED_VARIABLES));
        return Layer.ofEvaluables(Map.of(DELEGATED_VARIABLES, variables));
    }

    /** As in Ansible, {@code inventory_hostname} stays that of the task's own host. */
    private static Binding variablesOn(String delegate, HostScope scope) {
        Value own = scope.host().<Value>map(host -> new Value.Text(host.name())).orElse(LOCALHOST);
        return scope.on(delegate)
                .orElse(scope)
                .with(Map.of("inventory_hostname", own))
                .asMapping();
    }

    private static boolean hasAddress(HostScope host) {
        return host.inventoryVariables().find(ADDRESS).isPresent();
    }

    /**
     * Returns the user that the task runs as, or null for the login user. As in Ansible, a variable overrides a keyword,
     * which overrides the command line.
     */
    static JinjaExpression user(
            Keywords keywords, Optional<JinjaExpression> delegate, boolean byDefault, SourceSpan span) throws Refusal {
        for (Map.Entry<String, String> keyword : LOGIN_KEYWORDS) {
            Optional<YamlNode> value = keywords.get(keyword.getKey());
            String name = "`" + keyword.getKey() + "`";
            if (value.isPresent()
                    && !Action.shortName(Nodes.text(value.get(), name)).matches(keyword.getValue())) {
                throw Refusal.unsupported("this " + name, value.get().span())
                        .help("a run uses one login on each host, and sudo to change the user");
            }
        }
        Evaluable become = keywords.inherited("become", Templates::of);
        Evaluable user = keywords.inherited("become_user", Templates::of);
        Evaluable evaluable = scope -> {
            HostScope target = delegate.map(to -> target(to.evaluable().evaluate(scope), scope))
                    .orElse(scope);
            Evaluable wanted = setting("ansible_become", become, new Value.Bool(byDefault), target);
            return wanted.then((value, _) -> Coercion.truth(revealed(value))
                            .map(truth -> !truth
                                    ? new Binding.Omitted()
                                    : setting("ansible_become_user", user, new Value.Text("root"), target)
                                            .then((name, _) -> new Binding.Known(revealed(name)))
                                            .evaluate(scope))
                            .orElseGet(() -> new Binding.Failed(
                                    Diagnostic.error(JinjaErrorCode.BAD_VALUE, "`become` must be a boolean"))))
                    .evaluate(scope);
        };
        return JinjaExpression.of(
                evaluable,
                Nodes.string(
                        "become", keywords.get("become").map(YamlNode::span).orElse(span)));
    }

    private static Evaluable setting(String variable, Evaluable keyword, Value fallback, HostScope target) {
        return scope -> {
            Binding value = target.lookup(variable);
            // Before the run, any variable may be unknown because some task could set it.
            boolean defined = value instanceof Binding.Known || value instanceof Binding.Failed;
            boolean isOption = target.inventoryVariables()
                    .find(variable)
                    .filter(found -> found.origin().kind() == VariableOrigin.Kind.COMMAND_LINE
                            && value.equals(new Binding.Known(found.variable().value())))
                    .isPresent();
            if (defined && !isOption) {
                return value;
            }
            Binding own = keyword.evaluate(scope);
            if (!(own instanceof Binding.Omitted)) {
                return own;
            }
            return defined
                    ? value
                    : new Binding.Known(target.inventoryVariables()
                            .value(variable)
                            .filter(_ -> value instanceof Binding.Unknown)
                            .orElse(fallback));
        };
    }

    private static Value revealed(Value value) {
        return value instanceof Value.Secret secret ? secret.reveal() : value;
    }
}
