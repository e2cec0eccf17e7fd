package dev.rappel.engine.playbook.read;

import dev.rappel.engine.inventory.ConnectionVariables;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.playbook.check.KnownTagsAndVariables;
import dev.rappel.engine.playbook.model.DiagnosticPhrases;
import dev.rappel.engine.playbook.model.EnabledGuards;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.TagSelection;
import dev.rappel.engine.playbook.read.PlaybookDraft.PlayDraft;
import dev.rappel.engine.text.BundledPlaybooks;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.SourceTextReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a playbook with its imports and includes, and runs all static checks: keywords, files,
 * modules and arguments, variables and types, hosts, and cycles.
 */
public final class PlaybookReader {
    private final PlaybookContext request;
    private final Supplier<String> ansibleRemedy;
    private final DiagnosticCollector problems;
    private final EnabledGuardsReader guards;
    private @Nullable AnsibleFrontEnd ansible;

    /**
     * @param problems collects the diagnostics for all files
     */
    public PlaybookReader(PlaybookContext request, DiagnosticCollector problems) {
        this(request, () -> "pass `--ansible`", problems);
    }

    /** @param ansibleRemedy the help for a playbook that turns out to be Ansible's */
    public PlaybookReader(PlaybookContext request, Supplier<String> ansibleRemedy, DiagnosticCollector problems) {
        this.ansibleRemedy = ansibleRemedy;
        this.request = request;
        this.problems = problems;
        this.guards = new EnabledGuardsReader(new GuardEntryReader(request.modules()));
    }

    /**
     * Reads a file. A playbook with errors is still returned, as far as it could be read; check
     * {@link DiagnosticCollector#hasErrors} before using it.
     */
    public Optional<Playbook> read(Path file) {
        return new SourceTextReader().read(file, problems).map(source -> read(source, file));
    }

    /**
     * Reads a playbook from source text.
     *
     * @param file the playbook's path, which need not exist; relative paths are resolved against its directory
     */
    public Playbook read(SourceText source, Path file) {
        // A bundled playbook is native, also beside Ansible's.
        if (request.ansible().enabled()
                && !BundledPlaybooks.contain(file.toAbsolutePath().normalize().toString())) {
            Set<String> tags = new HashSet<>();
            Playbook playbook = ansible().read(source, file, request, tags::add, problems);
            checkTags(tags, problems);
            List<Play> guarded = guards.read(playbook.plays(), problems);
            SettingSpellingCheck.check(request, guarded, Set.of(), Set.of(), problems);
            return new Playbook(playbook.name(), guarded, tags);
        }
        return readNative(source, file);
    }

    private Playbook readNative(SourceText source, Path file) {
        DiagnosticCollector found = new DiagnosticCollector();
        PlaybookFileLoader files = new PlaybookFileLoader();
        PlaybookFileLoader.Opened opened = files.first(source, file, found);
        List<PlayDraft> drafts = new IncludeResolver(files, found).plays(opened);
        List<Play> plays = new ArrayList<>();
        KnownTagsAndVariables known = new KnownTagsAndVariables();
        PlayReader reader = new PlayReader(request, known, this::ansible, new HookReader(files, found), found);
        for (PlayDraft draft : drafts) {
            reader.read(draft).ifPresent(play -> {
                OrderFacts.before(draft, play, plays, request.modules())
                        .flatMap(reader::read)
                        .ifPresent(plays::add);
                plays.add(play);
            });
        }
        if (plays.isEmpty()) {
            reader.leftOut().stream().limit(1).forEach(found::add);
        }
        if (opened.root().isPresent() && drafts.isEmpty() && !found.hasErrors()) {
            found.add(Diagnostic.warning(
                    PlaybookErrorCode.NOTHING_TO_DO, "this playbook has no plays", source.span(0, 0)));
        }
        List<Play> guarded = guards.read(plays, found);
        known.variables().add(EnabledGuards.VARIABLE);
        guarded.forEach(
                play -> play.guards().all().forEach(guard -> known.variables().addAll(guard.variables())));
        checkTags(known.tags(), found);
        checkExtra(known.variables(), found);
        SettingSpellingCheck.check(request, guarded, known.settings(), known.used(), found);
        new AnsiblePlaybookDetector(drafts, request.modules())
                .summarize(found.sorted(), source.name(), ansibleRemedy)
                .forEach(problems::add);
        return new Playbook(source.name(), guarded, known.tags());
    }

    /** Checks the guards that an inventory enables, for a command that has no playbook. */
    public void checkGuards(Inventory inventory) {
        guards.check(inventory, problems);
    }

    private AnsibleFrontEnd ansible() {
        if (ansible == null) {
            ansible = AnsibleFrontEnd.installed();
        }
        return ansible;
    }

    /**
     * Warns about likely typos in {@code -e}, which would leave the intended variable unchanged.
     * Other unused variables are accepted because they may be meant for another playbook.
     */
    private void checkExtra(Set<String> known, DiagnosticCollector found) {
        for (InventoryVariable variable : request.extra()) {
            boolean typed = variable.span().source().name().equals(ExtraVariables.COMMAND_LINE);
            // A misspelled connection variable has its own warning.
            boolean builtIn = ConnectionVariables.NAMES.contains(variable.name())
                    || ConnectionVariables.intendedName(variable).isPresent();
            if (typed && !builtIn && !known.contains(variable.name())) {
                DidYouMean.question(variable.name(), known)
                        .filter(_ -> !isSetting(variable.name()))
                        .ifPresent(guess -> found.add(Diagnostic.warning(
                                        PlaybookErrorCode.UNUSED_EXTRA,
                                        "unused variable `" + variable.name() + "`",
                                        variable.span())
                                .help(guess)));
            }
        }
    }

    private boolean isSetting(String name) {
        return request.modules().settings().contains(name)
                || request.modules().detectingGuards(List.of()).stream()
                        .anyMatch(guard -> guard.variables().contains(name));
    }

    /** Warns about the requested tags that match no task, which is rarely intended. */
    private void checkTags(Set<String> known, DiagnosticCollector found) {
        Set<String> asked = new LinkedHashSet<>(request.tags().only());
        asked.addAll(request.tags().skip());
        asked.removeAll(known);
        asked.removeAll(TagSelection.SPECIAL);
        for (String tag : asked) {
            Diagnostic unknown = Diagnostic.warning(PlaybookErrorCode.UNKNOWN_TAG, "no task has the tag `" + tag + "`");
            found.add(DidYouMean.question(tag, known)
                    .map(unknown::help)
                    .orElse(
                            known.isEmpty()
                                    ? unknown.note("the playbook has no tags")
                                    : unknown.note("available tags: " + DiagnosticPhrases.list(known))));
        }
    }
}
