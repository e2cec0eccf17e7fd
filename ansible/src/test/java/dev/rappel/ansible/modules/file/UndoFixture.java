package dev.rappel.ansible.modules.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.host.ChangeId;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.module.UndoInspection;
import dev.rappel.modules.file.ansible.FileModulesFixture;
import dev.rappel.testkit.Rounds;
import java.util.List;
import java.util.Locale;

/** Makes changes and reverts them. Findings are returned as {@code STATUS SUBJECT}, with {@code @} for the directory. */
abstract class UndoFixture extends FileModulesFixture {
    final AnsibleCopyModule copy = new AnsibleCopyModule();
    final AnsibleFileModule file = new AnsibleFileModule();

    <A extends Record, S> Undo change(Module<A, S> module, String yaml) throws Exception {
        return run(module, yaml).undo();
    }

    /** Runs only the first steps of a change. */
    <A extends Record, S> Undo killedAfter(int steps, Module<A, S> module, String yaml) throws Exception {
        ModuleCall<A> call = call(module, yaml);
        S before = Rounds.observe(host(), module, call);
        Change.Some<S> change = (Change.Some<S>) module.diff(before, call);
        ChangeId id = ChangeId.create("killed");
        for (Step step : change.acts().stream()
                .map(Act::steps)
                .flatMap(List::stream)
                .limit(steps)
                .toList()) {
            Rounds.take(Rounds.applying(host(), id), step);
        }
        return id.bind(module.undo(before, call, change));
    }

    List<String> undo(Undo undo) throws Exception {
        return lines(Rounds.undo(host(), undo));
    }

    List<String> inspect(Undo undo) throws Exception {
        return lines(Rounds.inspect(host(), undo));
    }

    private List<String> lines(List<UndoInspection.Finding> findings) {
        return findings.stream()
                .map(finding -> finding.status().name().toLowerCase(Locale.ROOT) + " " + finding.subject())
                .map(line -> line.startsWith("saved ") ? line : line.replace(directory.toString(), "@"))
                .toList();
    }

    /** Returns the content of the file that the only finding names as saved. */
    String saved(List<String> findings) throws Exception {
        assertThat(findings).singleElement().asString().startsWith("saved " + state);
        return sh("cat '" + findings.getFirst().substring("saved ".length()) + "'");
    }

    String backups() throws Exception {
        return sh("find " + state
                + " -name '*.rappel-before-*' ! -name '*.sha256' -exec grep -rh '' {} + | sort | xargs");
    }
}
