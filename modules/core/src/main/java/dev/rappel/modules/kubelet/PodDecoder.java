package dev.rappel.modules.kubelet;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCode;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SavedText;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.YamlErrorCode;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlReader;
import dev.rappel.engine.value.YamlScalarRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decodes a manifest in the kubelet's three steps: YAML to JSON, JSON to a pod, validation. Of the last two it makes only
 * the checks that an edit by hand is likely to fail, so a manifest that it accepts may still be rejected.
 */
final class PodDecoder {

    /** The fields that name a secret or a ConfigMap, which the kubelet cannot resolve for a static pod. */
    private static final List<String> API_REFERENCES =
            List.of("secretKeyRef", "secretRef", "configMapKeyRef", "configMapRef", "configMap", "secret");

    /** The kubelet takes the last of two equal keys, reads only the first document, and ignores tags. */
    private static final Set<DiagnosticCode> TOLERATED =
            Set.of(YamlErrorCode.DUPLICATE_KEY, YamlErrorCode.MANY_DOCUMENTS, YamlErrorCode.TAG);

    private static final Set<DiagnosticCode> OWN_LIMITS = Set.of(
            YamlErrorCode.TOO_DEEP,
            YamlErrorCode.TOO_MANY_ALIASES,
            YamlErrorCode.TOO_MANY_VALUES,
            YamlErrorCode.LONG_LINE);

    private static final Pattern NAME = Pattern.compile("[a-z0-9][-.a-z0-9]*");

    private static final Pattern QUANTITY =
            Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?\\d+)?");

    private final List<String> faults = new ArrayList<>();

    private PodDecoder() {}

    static PodDefinition decode(String text) {
        // The kubelet takes such a file for JSON, even if it is valid YAML.
        return text.stripLeading().startsWith("{") ? fromJson(text) : fromYaml(text);
    }

    private static PodDefinition fromJson(String text) {
        try {
            return new PodDecoder().pod(JsonMapper.shared().readTree(text));
        } catch (JacksonException e) {
            // Its message quotes the content, which may be secret.
            return new PodDefinition.Invalid("it is not valid JSON"
                    + (e.getLocation() == null
                            ? ""
                            : " (line " + e.getLocation().getLineNr() + ")"));
        }
    }

    private static PodDefinition fromYaml(String text) {
        DiagnosticCollector problems = new DiagnosticCollector();
        Optional<YamlNode> root = YamlReader.read(
                new SourceText("manifest", SavedText.withoutMark(text)), YamlReader.Dialect.VARIABLES, problems);
        for (Diagnostic problem : problems.sorted()) {
            if (OWN_LIMITS.contains(problem.code())) {
                return new PodDefinition.Unknown();
            }
            if (problem.severity() == Diagnostic.Severity.ERROR && !TOLERATED.contains(problem.code())) {
                return new PodDefinition.Invalid("it is not valid YAML"
                        + problem.span().map(at -> " (line " + at.line() + ")").orElse(""));
            }
        }
        return root.map(node -> new PodDecoder().pod(toJson(node))).orElseGet(PodDefinition.Unknown::new);
    }

    private static JsonNode toJson(YamlNode node) {
        JsonNodeFactory factory = JsonNodeFactory.instance;
        return switch (node) {
            case YamlNode.Mapping mapping -> {
                ObjectNode object = factory.objectNode();
                mapping.entries().forEach(entry -> object.set(entry.key().text(), toJson(entry.value())));
                yield object;
            }
            case YamlNode.Sequence sequence ->
                factory.arrayNode()
                        .addAll(sequence.items().stream()
                                .map(PodDecoder::toJson)
                                .toList());
            // Go's YAML has no numbers in base 60, such as 2379:30.
            case YamlNode.Scalar scalar
            when scalar.style() == YamlNode.Style.PLAIN && !scalar.text().contains(":") ->
                JsonValues.node(YamlScalarRules.resolve(scalar.text()));
            case YamlNode.Scalar scalar -> factory.stringNode(scalar.text());
        };
    }

    private PodDefinition pod(JsonNode root) {
        if (!root.path("kind").asString("").equals("Pod")
                || !root.path("apiVersion").asString("").equals("v1")) {
            return new PodDefinition.Invalid("it lacks `apiVersion: v1` or `kind: Pod`");
        }
        JsonNode metadata = root.path("metadata");
        String name = text(metadata.path("name"), "metadata.name");
        require(NAME.matcher(name).matches(), "metadata.name is missing, or is not a lower-case DNS name");
        String namespace = text(metadata.path("namespace"), "metadata.namespace");
        for (String field : List.of("labels", "annotations")) {
            metadata.path(field).forEach(value -> text(value, "a value in metadata." + field));
        }
        Set<String> volumes = new HashSet<>();
        items(root.path("spec").path("volumes"), "spec.volumes")
                .forEach(volume -> require(
                        volumes.add(text(volume.path("name"), "a volume's name")), "two volumes have one name"));
        for (String field : API_REFERENCES) {
            require(
                    root.path("spec").findValue(field) == null,
                    "a static pod cannot refer to an object of the API server, as " + field + " does");
        }
        List<PodDefinition.Container> containers =
                items(root.path("spec").path("containers"), "spec.containers").stream()
                        .map(container -> container(container, volumes))
                        .toList();
        require(!containers.isEmpty(), "spec.containers is missing");
        return faults.isEmpty()
                ? new PodDefinition.Valid((namespace.isEmpty() ? "default" : namespace) + "/" + name, containers)
                : new PodDefinition.Invalid(faults.getFirst());
    }

    private PodDefinition.Container container(JsonNode container, Set<String> volumes) {
        require(container.isObject(), "an item of spec.containers is not a container");
        require(!text(container.path("name"), "a container's name").isEmpty(), "a container has no name");
        String image = text(container.path("image"), "a container's image");
        require(!image.isEmpty(), "a container has no image");
        for (JsonNode variable : items(container.path("env"), "env")) {
            require(variable.isObject(), "an item of env has no name");
            var _ = text(variable.path("value"), "a value in env");
        }
        Set<String> mountPaths = new HashSet<>();
        for (JsonNode mount : items(container.path("volumeMounts"), "volumeMounts")) {
            require(
                    mountPaths.add(mount.path("mountPath").asString("")),
                    "two items of volumeMounts have one mountPath");
            require(
                    volumes.contains(mount.path("name").asString("")),
                    "an item of volumeMounts names no volume of the pod");
        }
        for (String field : List.of("requests", "limits")) {
            for (JsonNode amount : container.path("resources").path(field)) {
                require(
                        !amount.isString()
                                || QUANTITY.matcher(amount.asString("").strip()).matches(),
                        "a value in resources." + field + " is not a quantity such as 512Mi or 100m");
            }
        }
        container
                .path("resources")
                .path("requests")
                .forEachEntry((resource, request) -> require(
                        !Quantity.exceeds(
                                request.asString(""),
                                container
                                        .path("resources")
                                        .path("limits")
                                        .path(resource)
                                        .asString("")),
                        "resources.requests." + resource + " is above its limit"));
        for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
            container
                    .path(probe)
                    .forEachEntry((field, value) -> require(
                            !field.matches(".*(Seconds|Threshold)") || value.isNumber() || value.isNull(),
                            probe + "." + field + " is not a number"));
        }
        return new PodDefinition.Container(image, texts(container, "command"), texts(container, "args"));
    }

    private List<String> texts(JsonNode container, String field) {
        return items(container.path(field), field).stream()
                .map(item -> text(item, "an item of " + field))
                .toList();
    }

    private List<JsonNode> items(JsonNode node, String what) {
        require(node.isArray() || isAbsent(node), what + " is not a list");
        return node instanceof ArrayNode array ? array.valueStream().toList() : List.of();
    }

    private String text(JsonNode node, String what) {
        require(node.isString() || isAbsent(node), what + " is not a string: quote it");
        return node.isString() ? node.asString("") : "";
    }

    private static boolean isAbsent(JsonNode node) {
        return node.isMissingNode() || node.isNull();
    }

    private void require(boolean condition, String fault) {
        if (!condition) {
            faults.add(fault);
        }
    }
}
