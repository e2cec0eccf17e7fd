package dev.rappel.engine.inventory.read;

import dev.rappel.engine.inventory.DirectoryListing;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Runs a dynamic inventory script, following Ansible's protocol. */
final class InventoryScript {
    private final Path script;
    private final Duration timeout;

    /**
     * @param timeout the limit for each invocation
     */
    InventoryScript(Path script, Duration timeout) {
        this.script = script;
        this.timeout = timeout;
    }

    /** Returns the output of {@code --list}. If it lacks the host variables, adds them from {@code --host}. */
    SourceText list() throws Failure, InterruptedException {
        ObjectNode inventory = query(List.of("--list"));
        if (!inventory.path("_meta").path("hostvars").isObject()) {
            Set<String> hosts = new LinkedHashSet<>();
            for (JsonNode group : inventory) {
                (group.isArray() ? group : group.path("hosts")).forEach(host -> hosts.add(host.asString("")));
            }
            ObjectNode variables = inventory.putObject("_meta").putObject("hostvars");
            for (String host : hosts) {
                variables.set(host, query(List.of("--host", host)));
            }
        }
        return new SourceText(DirectoryListing.shown(script), inventory.toPrettyString());
    }

    private ObjectNode query(List<String> arguments) throws Failure, InterruptedException {
        byte[] output = LocalProgram.output(script, arguments, timeout);
        JsonNode parsed;
        try {
            parsed = JsonMapper.shared().readTree(output);
        } catch (JacksonException e) {
            // The parser's message quotes the output, which may contain passwords.
            throw notAnObject(arguments);
        }
        if (parsed instanceof ObjectNode object) {
            return object;
        }
        if (parsed.isMissingNode() && arguments.contains("--host")) {
            return JsonMapper.shared().createObjectNode();
        }
        throw notAnObject(arguments);
    }

    private Failure notAnObject(List<String> arguments) {
        return Failure.of(
                        Failure.Kind.INVALID,
                        "`" + script + " " + String.join(" ", arguments) + "` did not print a JSON object")
                .help("run it yourself to see what it prints");
    }
}
