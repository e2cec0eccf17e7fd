package dev.rappel.rehearsal;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Upgrades a manifest of format 1, as found in a bundle or in the metadata of a twin that was kept. */
final class FirstBundleFormat {
    static final String VERSION = "1";

    private static final String PENDING_RESTART = "pendingRestart";

    /** Format 1 records a pending restart only as this fixed line of {@code notes}, after a list of hosts. */
    private static final String PENDING_RESTART_SUFFIX =
            ": the binary or configuration has changed since etcd started; the files on disk were copied";

    private FirstBundleFormat() {}

    /** Changes the manifest in place. Whatever is not a manifest of format 1 is left for the reader to judge. */
    static void upgrade(JsonNode manifest) {
        if (!(manifest.path("notes") instanceof ArrayNode notes)) {
            return;
        }
        List<String> pending = StreamSupport.stream(notes.spliterator(), false)
                .map(each -> each.asString(""))
                .filter(line -> line.endsWith(PENDING_RESTART_SUFFIX))
                .flatMap(line ->
                        Stream.of(line.replace(PENDING_RESTART_SUFFIX, "").split(", ", -1)))
                .toList();
        boolean usesTls = false;
        for (JsonNode member : manifest.path("members")) {
            if (member.path("service") instanceof ObjectNode service && !service.has(PENDING_RESTART)) {
                service.put(
                        PENDING_RESTART,
                        pending.contains(member.at("/host/inventoryName").asString("")));
                describe(member.at("/tls/caFiles"), CapturedTls.Encoding.PEM)
                        .forEach(ca -> ca.putArray("certificates"));
                describe(member.at("/tls/revocationLists"), CapturedTls.Encoding.DER);
                usesTls |= !member.at("/tls/keyPairs").isEmpty();
            }
        }
        if (usesTls) {
            notes.add("the bundle has format 1, so the twin's certificates and CRLs lack the encoding, key usage and"
                    + " expiry of production's; capture it again to include them");
        }
    }

    /** Wraps the attributes of each file in a description, and returns those. */
    private static List<ObjectNode> describe(JsonNode files, CapturedTls.Encoding assumed) {
        List<ObjectNode> descriptions = new ArrayList<>();
        if (files instanceof ArrayNode array) {
            for (JsonNode file : array) {
                descriptions.add(
                        array.objectNode().put("encoding", assumed.name()).set("file", file));
            }
            array.removeAll().addAll(descriptions);
        }
        return descriptions;
    }
}
