package dev.rappel.cli.session;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.SortedMap;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The option that accepts hazards. */
public final class AcceptOption {
    @Option(
            names = Hazard.OPTION,
            paramLabel = "HAZARD",
            split = ",",
            converter = KnownName.class,
            description = "Go on despite a hazard that the plan names; --yes does not. Repeatable.")
    private List<String> names = List.of();

    public Acceptances acceptances() {
        return Acceptances.of(names);
    }

    /** Refuses a misspelt name before any host is contacted. */
    static final class KnownName implements ITypeConverter<String> {
        @Override
        public String convert(String given) {
            String name = given.strip();
            SortedMap<String, HazardKind> known = installed();
            HazardKind kind = known.get(name);
            if (kind == null) {
                throw new TypeConversionException("no hazard is named `" + name + "`; "
                        + DidYouMean.question(name, known.keySet()).orElse("a blocked plan prints the name"));
            }
            if (kind.needsWaiver()) {
                throw new TypeConversionException(
                        "only `" + kind.waiver().orElseThrow() + "` in the playbook accepts `" + name + "`");
            }
            return name;
        }

        private static SortedMap<String, HazardKind> installed() {
            try {
                return InstalledModules.get().hazards();
            } catch (Failure brokenPlugIn) {
                throw new TypeConversionException(brokenPlugIn.getMessage());
            }
        }
    }
}
