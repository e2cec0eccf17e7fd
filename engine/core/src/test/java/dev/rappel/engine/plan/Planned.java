package dev.rappel.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.Session;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.playbook.read.PlaybookReader;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.SourceText;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Plans a playbook for the hosts h1, h2 and h3. */
public final class Planned {
    private Planned() {}

    public static List<PlayPlan> plays(String playbook, Modules modules, Hosts hosts, KnownSecrets secrets)
            throws Failure, InterruptedException {
        DiagnosticCollector problems = new DiagnosticCollector();
        Inventory inventory = InventoryReader.read(List.of("h1,h2,h3"), problems);
        PlaybookContext request = PlaybookContext.of(modules).with(inventory);
        Playbook read = new PlaybookReader(request, problems).read(new SourceText("p.yml", playbook), Path.of("p.yml"));
        assertThat(problems.sorted()).isEmpty();
        Map<String, ConnectionSettings> connections = inventory.hosts().stream()
                .collect(Collectors.toMap(Host::name, h -> ConnectionSettings.of(h, inventory.vars(h), problems)));
        return new Session(inventory, new CallResolver(modules, connections, false, secrets), hosts, 4)
                .plan(List.of(read))
                .plays();
    }
}
