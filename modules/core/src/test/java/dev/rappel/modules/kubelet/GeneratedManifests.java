package dev.rappel.modules.kubelet;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/** Generates the files of a manifest directory, as people and their tools leave them. */
final class GeneratedManifests {

    /** No node matches the selector, so a kubelet lists the pod without starting it. */
    private static final String POD = """
        apiVersion: v1
        kind: Pod
        metadata:
          name: NAME
          namespace: kube-system
          labels:
            tier: control-plane
        spec:
          nodeSelector: {never: matches}
          containers:
          - name: main
            image: example.invalid/main:1
            command:
            - main
            - --file=FILE
            env:
            - {name: A, value: b}
            volumeMounts:
            - {name: data, mountPath: /data}
          volumes:
          - {name: data, hostPath: {path: /tmp}}
        """;

    private static final String JSON = """
        {
        \t"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "NAME", "namespace": "kube-system"},
        \t"spec": {"nodeSelector": {"never": "matches"},
        \t\t"containers": [{"name": "main", "image": "example.invalid/main:1", "command": ["main"], "args": ["--file=FILE"]}]}
        }
        """;

    private static final String LAST_FLAG = "    - --file=FILE\n";

    static final List<String> NAMES = List.of(
            "NAME.yaml",
            "NAME.yml",
            "NAME.json",
            "NAME",
            "NAME.yaml.bak",
            "NAME.yaml~",
            "NAME.yaml.orig",
            "NAME.yaml.rpmsave",
            "NAME.yaml.1234.2027-01-04@12:00:00~",
            "NAME.yaml.swp",
            "NAME copy.yaml",
            "NAME-old.yaml",
            "backup-NAME.yaml",
            "Z-NAME.yaml",
            "#NAME.yaml#",
            ".NAME.yaml",
            ".NAME.yaml.swp",
            "old/NAME.yaml");

    /** Each form of content, by what is special about it. */
    static final SequencedMap<String, String> CONTENTS = contents();

    private GeneratedManifests() {}

    private static SequencedMap<String, String> contents() {
        SequencedMap<String, String> forms = new LinkedHashMap<>();
        forms.put("plain", POD);
        forms.put("json", JSON);
        forms.put("crlf", POD.replace("\n", "\r\n"));
        forms.put("bom", "\uFEFF" + POD);
        forms.put("document marker", "# managed\n---\n" + POD);
        forms.put("second document", POD + "---\n" + POD.replace("NAME", "second-NAME"));
        forms.put("duplicate key", POD.replace("    command:", "    command: [other]\n    command:"));
        forms.put("unknown field", POD + "  unknown: true\n");
        forms.put("misspelled optional field", POD.replace("env:", "environ:"));
        forms.put("other namespace", POD.replace("  namespace: kube-system\n", ""));
        forms.put("quoted number", withLine("    - '8'"));
        forms.put("base 60", withLine("    - 2379:30"));
        forms.put("continued flag", withLine("      - --more"));
        forms.put("alias", POD.replace("name: main", "name: &binary main").replace("- main", "- *binary"));
        forms.put(
                "quantities",
                withLine("    resources: {requests: {cpu: 0.5, memory: 1e3}, limits: {cpu: 900m, memory: 1.5Gi}}"));
        forms.put(
                "request above its limit", withLine("    resources: {requests: {memory: 2Gi}, limits: {memory: 1G}}"));
        forms.put("two volumes with one name", POD + "  - {name: data, hostPath: {path: /var}}\n");
        forms.put(
                "two mounts at one path",
                POD.replace("  volumes:", "    - {name: data, mountPath: /data}\n  volumes:"));
        forms.put("megabytes", withLine("    resources: {requests: {memory: 512MB}}"));
        forms.put("upper-case kilo", withLine("    resources: {limits: {memory: 512K}}"));
        forms.put("quoted period", withLine("    livenessProbe: {httpGet: {port: 1}, periodSeconds: '5'}"));
        forms.put("flag without indentation", withLine("- --more"));
        forms.put("flag as a container", withLine("  - --more"));
        forms.put("flag without dash", withLine("    --more=1"));
        forms.put("tab", withLine("\t- --more"));
        forms.put("number", withLine("    - 8"));
        forms.put("mapping as a flag", withLine("    - --more: 1"));
        forms.put("template", withLine("    - {{ flag }}"));
        forms.put("open quote", withLine("    - '--more"));
        forms.put("unknown alias", withLine("    - *flag"));
        forms.put("conflict marker", withLine("<<<<<<< HEAD"));
        forms.put("number in env", POD.replace("value: b", "value: 1"));
        forms.put("boolean label", POD.replace("tier: control-plane", "tier: true"));
        forms.put("missing volume", POD.replace("{name: data, hostPath", "{name: other, hostPath"));
        forms.put("no image", POD.replace("    image: example.invalid/main:1\n", ""));
        forms.put("no kind", POD.replace("kind: Pod\n", ""));
        forms.put("upper-case name", POD.replace("name: NAME", "name: X-NAME"));
        forms.put("cut", POD.substring(0, POD.indexOf("  containers:")));
        forms.put("empty", "");
        forms.put("text", "Do not edit these files.\n");
        forms.put("json with a comma", JSON.replace("]}]}", "],}]}"));
        forms.put("flow yaml", JSON.replace("\t", " ").replace("\"kind\"", "kind"));
        return forms;
    }

    private static String withLine(String line) {
        return POD.replace(LAST_FLAG, LAST_FLAG + line + "\n");
    }

    /** Returns the content by path: each form alone, each name beside a plain manifest, and random groups of files for one pod. */
    static SortedMap<String, String> directory(long seed, int groups) {
        SortedMap<String, String> files = new TreeMap<>();
        List<String> forms = List.copyOf(CONTENTS.values());
        int pod = 0;
        for (String form : forms) {
            add(files, "NAME.yaml", form, pod++);
        }
        for (String name : NAMES) {
            add(files, "NAME.yaml", POD, pod);
            add(files, name, POD, pod++);
        }
        Random random = new Random(seed);
        for (int group = 0; group < groups; group++, pod++) {
            for (int count = 2 + random.nextInt(3); count > 0; count--) {
                add(
                        files,
                        NAMES.get(random.nextInt(NAMES.size())),
                        random.nextBoolean() ? POD : forms.get(random.nextInt(forms.size())),
                        pod);
            }
        }
        return files;
    }

    private static void add(Map<String, String> files, String name, String content, int pod) {
        files.put(
                name.replace("NAME", "p" + pod),
                content.replace("NAME", "p" + pod).replace("FILE", "f" + pod + "-" + NAMES.indexOf(name)));
    }

    static ManifestDirectory read(Map<String, String> files) {
        SortedMap<String, PodDefinition> definitions = new TreeMap<>();
        files.forEach((path, text) -> {
            if (!path.contains("/")) {
                definitions.put(path, PodDefinition.of(text));
            }
        });
        return new ManifestDirectory(definitions);
    }
}
