package dev.rappel.modules.guards;

import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.registry.GuardFileFormat;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import dev.rappel.engine.value.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads guard files, and provides the bundled ones. */
public final class YamlGuardFormat implements GuardFileFormat {

    @Override
    public List<String> bundledNames() {
        return BundledService.ALL.stream().map(BundledService::file).distinct().toList();
    }

    @Override
    public Optional<SourceText> bundled(String name) {
        return BundledService.ALL.stream()
                .filter(service -> service.file().equals(name))
                .findFirst()
                .map(BundledService::source);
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

    static List<YamlNode> documents(SourceText file, DiagnosticCollector problems) {
        return YamlReader.readAll(file, YamlReader.Dialect.VARIABLES, problems).stream()
                .filter(document -> !YamlNodes.isNull(document))
                .toList();
    }

    @Override
    public List<DeclaredGuard> detecting(List<DeclaredGuard> named) {
        List<String> claimed = named.stream()
                .flatMap(guard -> guard instanceof FileGuard(GuardDefinition file)
                        ? Stream.of(file.document().process())
                        : Stream.empty())
                .toList();
        return BundledService.ALL.stream()
                .<DeclaredGuard>map(service -> new DetectingGuard(service, claimed))
                .toList();
    }
}
