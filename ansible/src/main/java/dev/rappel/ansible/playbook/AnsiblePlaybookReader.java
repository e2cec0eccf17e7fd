package dev.rappel.ansible.playbook;

import dev.rappel.ansible.task.Action;
import dev.rappel.ansible.task.Keywords;
import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.vars.PlayVariables;
import dev.rappel.ansible.vars.RuntimeGroups;
import dev.rappel.ansible.vars.VariableStack;
import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.TaskSequence;
import dev.rappel.engine.playbook.read.AnsibleFrontEnd;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.YamlNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The entry point for Ansible's language. */
public final class AnsiblePlaybookReader implements AnsibleFrontEnd {
    private static final Set<String> IMPORT_KEYWORDS = Keywords.union(
            Keywords.COMMON,
            Keywords.words("when import_playbook ansible.builtin.import_playbook ansible.legacy.import_playbook"));

    /** The keywords that an import passes on to its plays. Ansible accepts the others, and ignores them. */
    private static final Set<String> PASSED_ON = Keywords.words("tags vars when");

    private final Map<String, Integer> keys = new HashMap<>();
    private final RuntimeGroups groups = new RuntimeGroups();

    @Override
    public Playbook read(
            SourceText source,
            Path file,
            PlaybookContext context,
            Consumer<String> knownTags,
            DiagnosticCollector problems) {
        PlaybookState playbook = new PlaybookState(context, keys, groups, knownTags, problems);
        Path absolute = file.toAbsolutePath().normalize();
        List<Play> plays = new ArrayList<>();
        try {
            List<YamlNode> entries = YamlFiles.list(playbook.files().document(source, absolute), "plays");
            read(entries, List.of(absolute), List.of(), playbook, plays);
            if (plays.isEmpty() && !problems.hasErrors()) {
                problems.add(Diagnostic.error(
                        InventoryErrorCode.NOTHING_SELECTED,
                        entries.isEmpty()
                                ? "this playbook has no plays"
                                : "no play of this playbook has a host"
                                        + (context.limit().isPresent() ? " within `--limit`" : ""),
                        source.span(0, 0)));
            }
        } catch (Refusal refusal) {
            problems.add(refusal.diagnostic());
        }
        return new Playbook(source.name(), plays);
    }

    /** @param files the current file and those that import it, outermost first */
    private static void read(
            List<YamlNode> entries,
            List<Path> files,
            List<YamlNode.Mapping> imports,
            PlaybookState playbook,
            List<Play> plays) {
        for (YamlNode entry : entries) {
            try {
                YamlNode.Mapping node = Nodes.mapping(entry, "a play");
                Optional<YamlNode.Entry> imported = node.entries().stream()
                        .filter(one -> Action.shortName(one.key().text()).equals("import_playbook"))
                        .findFirst();
                if (imported.isEmpty()) {
                    new AnsiblePlayReader(playbook, node, files.getLast(), imports)
                            .read()
                            .ifPresent(plays::add);
                } else {
                    Keywords.check(node, IMPORT_KEYWORDS, "`import_playbook`");
                    List<YamlNode.Mapping> inner = Stream.concat(
                                    imports.stream(),
                                    Stream.of(Nodes.only(
                                            node,
                                            one -> PASSED_ON.contains(one.key().text()))))
                            .toList();
                    Path file = importedFile(imported.get().value(), files, inner, playbook);
                    read(
                            playbook.files().list(file, "plays"),
                            Stream.concat(files.stream(), Stream.of(file)).toList(),
                            inner,
                            playbook,
                            plays);
                }
            } catch (Refusal refusal) {
                playbook.problems().add(refusal.diagnostic());
            }
        }
    }

    private static Path importedFile(
            YamlNode name, List<Path> files, List<YamlNode.Mapping> imports, PlaybookState playbook) throws Refusal {
        Path directory = YamlFiles.directoryOf(files.getLast());
        PlayVariables variables = new PlayVariables(
                playbook.variables(), Optional.empty(), MagicVariables.ofRun(playbook.context(), directory));
        for (YamlNode.Mapping one : imports) {
            variables.add(YamlFiles.variables(one));
        }
        String text = new StaticValues(List.of(), Set.of()).text(name, VariableStack.of(variables));
        Path file = YamlFiles.find(List.of(directory), text)
                .or(() -> RoleFinder.playbookOfCollection(
                        text, directory, playbook.context().ansible()))
                .orElseThrow(() -> new Refusal(YamlFiles.missing(text, name.span())));
        if (files.contains(file)) {
            throw new Refusal(
                    Diagnostic.error(PlaybookErrorCode.INCLUDE_CYCLE, "this playbook imports itself", name.span()));
        }
        return file;
    }

    @Override
    public List<TaskSequence.Handler> addRoles(
            NativePlay play,
            TaskSequence tasks,
            PlaybookContext context,
            Consumer<String> knownTags,
            DiagnosticCollector problems) {
        return NativePlayRoles.add(play, tasks, new PlaybookState(context, keys, groups, knownTags, problems));
    }
}
