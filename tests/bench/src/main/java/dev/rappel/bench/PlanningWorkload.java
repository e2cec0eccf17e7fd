package dev.rappel.bench;

import dev.rappel.engine.Session;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.plan.PlayPlan;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An inventory of hundreds of hosts and a playbook whose tasks need no connection to them. */
final class PlanningWorkload {
    private static final int FORKS = 40;

    private final Modules modules = Modules.installed();
    private final SourceText hosts;
    private final SourceText tasks;

    PlanningWorkload(int hosts, int tasks) {
        StringBuilder inventory = new StringBuilder("[web]\n");
        for (int i = 1; i <= hosts; i++) {
            inventory.append("web%04d ansible_host=192.0.2.%d port=%d%n".formatted(i, i % 250, i));
        }
        this.hosts = new SourceText("hosts.ini", inventory.toString());
        StringBuilder playbook = new StringBuilder("- hosts: web\n  vars: {version: 3.10}\n  tasks:\n");
        for (int i = 0; i < tasks; i++) {
            playbook.append("    - set_fact: {at_%d: \"{{inventory_hostname}}:{{port}}\"}\n      when: port > %d%n"
                    .formatted(i, i));
        }
        this.tasks = new SourceText("web.yml", playbook.toString());
    }

    Inventory inventory() {
        return InventoryReader.read(hosts, new DiagnosticCollector());
    }

    Playbook playbook(Inventory inventory) {
        DiagnosticCollector problems = new DiagnosticCollector();
        Playbook read = new PlaybookReader(PlaybookContext.of(modules).with(inventory), problems)
                .read(tasks, Path.of("web.yml"));
        if (problems.hasErrors()) {
            throw new IllegalStateException(problems.sorted().toString());
        }
        return read;
    }

    List<PlayPlan> plan(Inventory inventory, Playbook playbook) throws Failure, InterruptedException {
        Map<String, ConnectionSettings> connections = new LinkedHashMap<>();
        for (Host host : inventory.hosts()) {
            connections.put(host.name(), ConnectionSettings.of(host, inventory.vars(host), new DiagnosticCollector()));
        }
        return new Session(inventory, new CallResolver(modules, connections, false, new KnownSecrets()), NOWHERE, FORKS)
                .plan(List.of(playbook))
                .plays();
    }

    /** No task here needs its host. */
    private static final Hosts NOWHERE = new Hosts() {
        @Override
        public HostAccess to(String host, RunAs privileges) {
            throw new IllegalStateException("there is no host");
        }

        @Override
        public void lock(String host, String holder) {}
    };
}
