package dev.rappel.modules.guards;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.registry.GuardFileFormat;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import dev.rappel.engine.value.YamlReader;
import dev.rappel.modules.ScriptFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads guard files, and provides the bundled ones. */
public final class YamlGuardFormat implements GuardFileFormat {

    /** Holds the bundled files, which most commands never need. */
    private static final class Bundled {
        static final SequencedMap<String, SourceText> FILES = new TreeMap<>();

        /** The process patterns of each file, read without compiling its expressions. */
        static final Map<String, String> PATTERNS = new HashMap<>();

        static {
            for (String name : resource("index.txt")
                    .lines()
                    .filter(line -> !line.isBlank())
                    .toList()) {
                SourceText file = new SourceText(name + ".yml", resource(name + ".yml"));
                FILES.put(name, file);
                PATTERNS.put(
                        name,
                        documents(file, new DiagnosticCollector()).stream()
                                .map(root -> ((YamlNode.Mapping) root)
                                        .entry("process")
                                        .orElseThrow()
                                        .value())
                                .map(pattern -> ((YamlNode.Scalar) pattern).text())
                                .collect(Collectors.joining("\n")));
            }
        }

        private static String resource(String name) {
            return ScriptFactory.text(YamlGuardFormat.class, "bundled/" + name);
        }
    }

    @Override
    public List<String> bundledNames() {
        return List.copyOf(Bundled.FILES.keySet());
    }

    @Override
    public Optional<SourceText> bundled(String name) {
        return Optional.ofNullable(Bundled.FILES.get(name));
    }

    @Override
    public List<DeclaredGuard> read(SourceText file, DiagnosticCollector problems) {
        DiagnosticCollector own = new DiagnosticCollector();
        List<YamlNode> documents = documents(file, own);
        if (documents.isEmpty() && !own.hasErrors()) {
            own.add(Diagnostic.error(GuardFileErrorCode.INCOMPLETE, "the guard file is empty", file.all())
                    .help("begin with `service`, `process` and `probe`"));
        }
        List<DeclaredGuard> guards = new ArrayList<>();
        for (YamlNode document : own.hasErrors() ? List.<YamlNode>of() : documents) {
            GuardFileReader.read(document, own).map(FileGuard::new).ifPresent(guards::add);
        }
        problems.addAll(own);
        return own.hasErrors() ? List.of() : List.copyOf(guards);
    }

    private static List<YamlNode> documents(SourceText file, DiagnosticCollector problems) {
        return YamlReader.readAll(file, YamlReader.Dialect.VARIABLES, problems).stream()
                .filter(document -> !YamlNodes.isNull(document))
                .toList();
    }

    @Override
    public Script bundledDetection(List<String> names, List<Disruption.Target> targets) {
        SequencedMap<String, String> patterns = new LinkedHashMap<>();
        names.forEach(name -> patterns.put(name, Objects.requireNonNull(Bundled.PATTERNS.get(name), name)));
        return ServiceSurvey.script(patterns, targets);
    }

    @Override
    public List<String> affectedBundled(List<Disruption.Target> targets, ScriptResult detected) {
        return ServiceSurvey.affected(targets, detected);
    }
}
