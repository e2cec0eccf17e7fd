package dev.rappel.ansible.jinja.lookup;

import dev.rappel.ansible.jinja.filter.JsonFilters;
import dev.rappel.ansible.jinja.filter.ListFilters;
import dev.rappel.ansible.jinja.filter.Regex;
import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.ansible.jinja.runtime.Strings;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.pattern.HostPattern;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;

/** Lookups that read variables, the environment and the inventory. */
final class VariableLookups {
    private VariableLookups() {}

    static void register(Map<String, Lookups.Lookup> lookups) {
        lookups.put("env", (terms, options) -> {
            Object fallback = options.keyword("default").orElse("");
            Function<String, Optional<String>> environment =
                    options.evaluation().context().environment();
            return Py.list(terms.stream()
                    .map(term -> environment
                            .apply(Py.string(term).strip().split("\\s", 2)[0])
                            .map(Object.class::cast)
                            .orElse(fallback)));
        });
        lookups.put("vars", (terms, options) -> {
            Object fallback = options.keyword("default", Py.Constant.NONE);
            return Py.list(terms.stream().map(Py::string).map(name -> {
                Object value = options.evaluation().variable(name);
                boolean missing = value.equals(new Py.Undefined(name));
                return missing && fallback != Py.Constant.NONE ? fallback : value;
            }));
        });
        lookups.put("varnames", (terms, options) -> {
            List<Object> names = Py.items(options.read(options.evaluation().variable("vars")));
            return Py.list(terms.stream()
                    .map(term -> Regex.compile(Py.string(term), false, false))
                    .flatMap(regex -> names.stream()
                            .filter(name -> regex.apply(
                                    Py.string(name), options.evaluation().budget(), Matcher::find))));
        });
        lookups.put("inventory_hostnames", VariableLookups::hostNames);
    }

    /** As in Ansible, the pattern is matched against an inventory that is rebuilt from {@code groups}. */
    private static List<Object> hostNames(List<Object> terms, Arguments options) {
        Map<Object, Object> groups = new LinkedHashMap<>();
        Py.dict(options.read(options.evaluation().variable("groups"))).forEach((group, members) -> {
            Map<Object, Object> hosts = new LinkedHashMap<>();
            Py.items(members).forEach(host -> hosts.put(host, Py.Constant.NONE));
            groups.put(group, Map.of("hosts", hosts));
        });
        DiagnosticCollector problems = new DiagnosticCollector();
        Inventory inventory = InventoryReader.read(new SourceText("groups.yml", JsonFilters.dump(groups)), problems);
        Optional<HostPattern> pattern =
                HostPattern.parse(Strings.join(",", ListFilters.flatten(terms, Long.MAX_VALUE, false)), problems);
        if (problems.hasErrors()) {
            throw JinjaException.unsupported(
                    "this host pattern (" + problems.sorted().getFirst().title() + ")");
        }
        return Py.list(
                pattern.orElseThrow().select(inventory, problems).stream().map(Host::name));
    }
}
