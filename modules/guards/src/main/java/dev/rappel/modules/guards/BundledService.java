package dev.rappel.modules.guards;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.RecordSchema;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.modules.ScriptFactory;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One document of a bundled file. Most commands need only its name, so it is parsed and compiled on first use. */
final class BundledService {
    /** From {@code index.tsv}: the service, its file, and the words for a scan of the processes. */
    static final List<BundledService> ALL = resource("index.tsv")
            .lines()
            .map(line -> line.split("\t", -1))
            .map(fields -> new BundledService(
                    fields[0], fields[1], List.of(fields[2].split(" ", -1)), BundledService::resource))
            .toList();

    private final String name;
    private final String file;
    private final List<String> processWords;
    private final Function<String, String> resources;
    private @Nullable YamlNode root;
    private @Nullable GuardDocument document;
    private @Nullable GuardDefinition definition;

    /** @param resources returns the text of a file by its name */
    BundledService(String name, String file, List<String> processWords, Function<String, String> resources) {
        this.resources = resources;
        this.name = name;
        this.file = file;
        this.processWords = processWords;
    }

    String name() {
        return name;
    }

    String file() {
        return file;
    }

    List<String> processWords() {
        return processWords;
    }

    SourceText source() {
        return new SourceText(file + ".yml", resources.apply(file + ".yml"));
    }

    /** Returns the document without compiling its expressions. */
    synchronized GuardDocument document() {
        if (document == null) {
            document = RecordSchema.of(GuardDocument.class)
                    .decode(root(), new DiagnosticCollector())
                    .orElseThrow();
        }
        return document;
    }

    synchronized GuardDefinition definition() {
        if (definition == null) {
            definition = GuardFileReader.read(root(), new DiagnosticCollector()).orElseThrow();
        }
        return definition;
    }

    /** Returns the script that prints what shows a server to be clustered, without logging in to it. */
    String evidenceScript() {
        return resources.apply(name + ".sh");
    }

    private YamlNode root() {
        if (root == null) {
            root = YamlGuardFormat.documents(source(), new DiagnosticCollector()).stream()
                    .filter(this::declares)
                    .findFirst()
                    .orElseThrow();
        }
        return root;
    }

    private boolean declares(YamlNode candidate) {
        YamlNode service =
                ((YamlNode.Mapping) candidate).entry("service").orElseThrow().value();
        return ((YamlNode.Scalar) service).text().equals(name);
    }

    private static String resource(String name) {
        return ScriptFactory.text(BundledService.class, "bundled/" + name);
    }
}
