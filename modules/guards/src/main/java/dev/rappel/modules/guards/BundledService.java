package dev.rappel.modules.guards;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.RecordSchema;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.modules.ScriptFactory;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One document of a bundled file, parsed and compiled on first use. {@code index.tsv} repeats its {@link
 * ServiceSignature}, so that a command reads no file unless it finds a server.
 */
final class BundledService {
    static final List<BundledService> ALL = resource("index.tsv")
            .lines()
            .filter(line -> !line.startsWith("#"))
            .map(BundledService::parse)
            .toList();

    private final ServiceSignature signature;
    private final String file;
    private final List<String> processWords;
    private final Function<String, String> resources;
    private @Nullable YamlNode root;
    private @Nullable GuardDocument document;
    private @Nullable GuardDefinition definition;

    /** @param resources returns the text of a file by its name */
    BundledService(
            ServiceSignature signature, String file, List<String> processWords, Function<String, String> resources) {
        this.resources = resources;
        this.signature = signature;
        this.file = file;
        this.processWords = processWords;
    }

    private static BundledService parse(String line) {
        String[] fields = line.split("\t", -1);
        ServiceSignature signature = new ServiceSignature(
                fields[0], fields[6], fields[4], words(fields[3]), Boolean.parseBoolean(fields[5]));
        return new BundledService(signature, fields[1], words(fields[2]), BundledService::resource);
    }

    private static List<String> words(String field) {
        return List.of(field.split(" ", -1));
    }

    ServiceSignature signature() {
        return signature;
    }

    String name() {
        return signature.service();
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
        return resources.apply(name() + ".sh");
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
        return ((YamlNode.Scalar) service).text().equals(name());
    }

    private static String resource(String name) {
        return ScriptFactory.text(BundledService.class, "bundled/" + name);
    }
}
