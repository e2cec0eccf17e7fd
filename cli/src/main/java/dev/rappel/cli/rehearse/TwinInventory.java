package dev.rappel.cli.rehearse;

import dev.rappel.cli.session.PlaybookOptions;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.load.ClientPemFiles;
import dev.rappel.rehearsal.CapturedMember;
import dev.rappel.rehearsal.Manifest;
import dev.rappel.rehearsal.Twin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The inventory that playbooks see in a rehearsal: the bundle's, with placeholder addresses for hosts outside the twin.
 * It supplies variables only. Connections come from {@link #targets}.
 *
 * @param file the bundle's inventory
 */
record TwinInventory(Path file, Map<String, List<InventoryVariable>> hostVariables) {
    /** @param secrets the secret variables of production's inventory, by host; they are never written to disk */
    static TwinInventory write(Manifest manifest, Map<String, List<InventoryVariable>> secrets, Workspace workspace)
            throws Failure, InterruptedException {
        Path file = workspace.write(workspace.scratch().resolve("twin.yml"), manifest.inventory());
        Map<String, String> addresses = new HashMap<>();
        Map<String, Object> users = new HashMap<>();
        for (CapturedMember member : manifest.members()) {
            users.put(member.host().inventoryName(), member.host().variables().get("ansible_user"));
            // Templates build etcd's options from it. Inside the twin it is the address of the twin's host.
            member.host().addresses().stream()
                    .findFirst()
                    .ifPresent(a -> addresses.put(member.host().inventoryName(), a));
        }
        Map<String, List<InventoryVariable>> variables = new HashMap<>();
        for (Host host : InventoryReader.read(List.of(file.toString()), new DiagnosticCollector())
                .hosts()) {
            List<InventoryVariable> own = new ArrayList<>(secrets.getOrDefault(host.name(), List.of()));
            own.add(new InventoryVariable(
                    "ansible_host",
                    new Value.Text(addresses.getOrDefault(host.name(), "outside-the-twin.invalid")),
                    host.declared()));
            Optional.ofNullable(users.get(host.name()))
                    .ifPresent(user -> own.add(
                            new InventoryVariable("ansible_user", new Value.Text(user.toString()), host.declared())));
            variables.put(host.name(), own);
        }
        return new TwinInventory(file, variables);
    }

    /** @param certificates the twin's client certificates, which replace production's wherever those are set */
    PlaybookOptions applyTo(PlaybookOptions options, Optional<ClientPemFiles> certificates) {
        ObjectNode extra = JsonNodeFactory.instance.objectNode();
        certificates.ifPresent(files -> {
            extra.put("etcd_client_cacert", files.ca().toString());
            files.own()
                    .ifPresent(own -> extra.put(
                                    "etcd_client_cert", own.certificate().toString())
                            .put("etcd_client_key", own.key().toString()));
        });
        return options.on(file, hostVariables, extra.isEmpty() ? List.of() : List.of(extra.toString()));
    }

    /** Returns how to reach the twin's hosts, from what the lab knows of them and from nothing else. */
    static List<SshTarget> targets(Twin twin) throws Failure {
        DiagnosticCollector problems = new DiagnosticCollector();
        Inventory lab = InventoryReader.read(List.of(twin.inventory().toString()), problems);
        List<SshTarget> targets = new ArrayList<>();
        for (String name : twin.inventoryNames()) {
            Host host = lab.host(name).orElseThrow();
            LabHost container = twin.host(name);
            targets.add(new SshTarget(
                    name,
                    container.address(),
                    OptionalInt.of(container.port()),
                    ConnectionSettings.of(host, lab.vars(host), problems).user(),
                    Optional.of(container.directory().key().toString()),
                    Optional.empty(),
                    Optional.empty(),
                    List.of("-F", container.directory().sshConfig().toString()),
                    Optional.empty()));
        }
        return targets;
    }
}
