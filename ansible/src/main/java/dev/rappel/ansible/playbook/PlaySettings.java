package dev.rappel.ansible.playbook;

import dev.rappel.ansible.task.Coercion;
import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.vars.VariableStack;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.HostNameAndPort;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.inventory.pattern.HostPattern;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.YamlNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the keywords of a play that select and order its hosts. */
record PlaySettings(YamlNode.Mapping node, StaticValues statics, VariableStack variables) {

    /** The keywords that set a connection variable for the whole play. */
    static final Map<String, String> CONNECTION = Map.of("remote_user", "ansible_user", "port", "ansible_port");

    private static final Pattern WHITESPACE = Pattern.compile("\\s");
    private static final Pattern PART = Pattern.compile("(?:[^\\s:\\[\\]]|\\[[^]]*])++");
    private static final Pattern BATCH = Pattern.compile("(\\d{1,9})(%?)");

    HostPattern pattern(DiagnosticCollector problems) throws Refusal {
        YamlNode hosts = Nodes.get(node, "hosts")
                .orElseThrow(() -> new Refusal(Diagnostic.error(
                                PlaybookErrorCode.PLAY_WITHOUT_HOSTS, "this play has no `hosts`", Nodes.start(node))
                        .help("add `hosts: PATTERN`, or `hosts: all`")));
        List<String> written = statics.texts(hosts, variables);
        String text =
                written.stream().map(one -> withCommas(one, written.size() > 1)).collect(Collectors.joining(","));
        return HostPattern.parse(text, (_, _) -> Nodes.start(hosts), problems)
                .orElseThrow(() -> Refusal.malformed("invalid host pattern", Nodes.start(hosts)));
    }

    /**
     * In a pattern without commas, Ansible also takes whitespace for a separator.
     *
     * @param inList whether the pattern is joined with others, so that its colons must become commas too
     */
    private static String withCommas(String pattern, boolean inList) {
        boolean hasSeparators =
                WHITESPACE.matcher(pattern.strip()).find() || (inList && !HostNameAndPort.isIpv6(pattern));
        return pattern.contains(",") || !hasSeparators
                ? pattern
                : PART.matcher(pattern).results().map(MatchResult::group).collect(Collectors.joining(","));
    }

    UnaryOperator<List<Host>> order() throws Refusal {
        Optional<YamlNode> order = Nodes.get(node, "order");
        Comparator<Host> byName = Comparator.comparing(Host::name);
        return switch (order.isPresent() ? statics.text(order.get(), variables) : "inventory") {
            // Any order is one that a shuffle may give, and a plan must know it.
            case "inventory", "shuffle" -> UnaryOperator.identity();
            case "reverse_inventory" -> List::reversed;
            case "sorted" -> hosts -> hosts.stream().sorted(byName).toList();
            case "reverse_sorted" ->
                hosts -> hosts.stream().sorted(byName.reversed()).toList();
            default ->
                throw Refusal.unsupported("this `order`", order.orElseThrow().span());
        };
    }

    Strategy strategy() throws Refusal {
        Optional<YamlNode> plugin = Nodes.get(node, "strategy");
        if (plugin.isPresent() && !statics.text(plugin.get(), variables).matches(AnsibleConfig.STRATEGIES)) {
            throw Refusal.unsupported("this `strategy`", plugin.get().span());
        }
        List<Strategy.Batch> batches = new ArrayList<>();
        for (YamlNode serial : Nodes.elements(node, "serial")) {
            for (String size : statics.texts(serial, variables)) {
                Matcher batch = BATCH.matcher(size.strip());
                if (!batch.matches()) {
                    throw Refusal.malformed("`serial` must be a number or a percentage", serial.span());
                }
                int number = Integer.parseInt(batch.group(1));
                batches.add(
                        batch.group(2).isEmpty()
                                ? new Strategy.Batch.Count(number == 0 ? Integer.MAX_VALUE : number)
                                : new Strategy.Batch.Percent(Math.min(number, 100)));
            }
        }
        boolean keepsOrder = Nodes.get(node, "order").isPresent();
        return new Strategy(
                batches,
                Optional.empty(),
                Optional.empty(),
                keepsOrder,
                Optional.empty(),
                1,
                Duration.ZERO,
                false,
                List.of());
    }

    boolean flag(String keyword, boolean byDefault) throws Refusal {
        Optional<YamlNode> value = Nodes.get(node, keyword);
        return value.isEmpty()
                ? byDefault
                : Coercion.truth(statics.evaluate(value.get(), variables))
                        .orElseThrow(() ->
                                Refusal.malformed("`" + keyword + "` must be a boolean", Nodes.start(value.get())));
    }

    /** Returns the inventory with the play's login, which overrides the command line but not the inventory's own. */
    Inventory withLogin(Inventory inventory) throws Refusal {
        List<InventoryVariable> own = new ArrayList<>();
        for (var keyword : CONNECTION.entrySet()) {
            for (YamlNode value : Nodes.elements(node, keyword.getKey())) {
                own.add(new InventoryVariable(keyword.getValue(), statics.evaluate(value, variables), value.span()));
            }
        }
        return own.isEmpty() ? inventory : inventory.withDefaults(own);
    }
}
