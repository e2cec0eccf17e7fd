package dev.rappel.modules.packages;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.config.ConfigChange;
import dev.rappel.modules.config.ConfigModule;
import java.util.List;
import java.util.Optional;

/** Sets dpkg's selection state of a package. */
public final class DpkgSelectionsModule extends ConfigModule<DpkgSelectionsArguments, DpkgSelectionsModule.Selected> {
    private static final String SET = "printf '%s %s\\n' \"$1\" \"$2\" | dpkg --set-selections";

    /** A package's selection, which is empty if dpkg does not know the package. As an effect, a planned selection. */
    public record Selected(String name, Optional<String> selection) implements Effect {}

    public static final ModuleSpec<DpkgSelectionsArguments> SPEC =
            ModuleSpec.of("dpkg_selections", DpkgSelectionsArguments.class, """
        Puts a Debian package on hold, or releases it. It installs and removes nothing.\
        """, """
        - name: Keep automatic updates away from etcd
          dpkg_selections:
            name: etcd-server
            selection: hold
          become: true
        """);

    @Override
    public ModuleSpec<DpkgSelectionsArguments> spec() {
        return SPEC;
    }

    @Override
    protected Selected read(HostAccess host, ModuleCall<DpkgSelectionsArguments> call)
            throws Failure, InterruptedException {
        ScriptResult reply = host.run(ScriptFactory.reading(
                "dpkg --get-selections \"$1\"", call.args().name()));
        if (!reply.ok()) {
            throw StepRunner.failure("cannot read dpkg's selections", reply);
        }
        return new Selected(
                call.args().name(), reply.out().lines().findFirst().map(line -> line.replaceFirst(".*\\s", "")));
    }

    @Override
    public Selected predict(Selected observed, ModuleCall<DpkgSelectionsArguments> call, List<Act> earlier) {
        return earlier.stream()
                .flatMap(act -> act.effects(Selected.class))
                .filter(planned -> planned.name().equals(observed.name()))
                .reduce(observed, (_, last) -> last);
    }

    @Override
    protected void plan(Selected state, ModuleCall<DpkgSelectionsArguments> call, ConfigChange change) {
        String name = state.name();
        if (state.selection().isEmpty()) {
            change.block(
                    "dpkg does not know the package " + name,
                    "install it in an earlier task",
                    Change.Lifted.BY_PROGRAMS);
            return;
        }
        String before = state.selection().get();
        String after = call.args().selection().word();
        change.outcome().put("before", before).put("after", after);
        if (!before.equals(after)) {
            change.add(
                    Act.quiet(
                                    Act.Kind.CHANGE,
                                    "package " + name,
                                    before + " → " + after,
                                    ScriptFactory.step(SET, name, after))
                            .withEffects(List.of(new Selected(name, Optional.of(after)))),
                    ScriptFactory.step(SET, name, before));
        }
    }
}
