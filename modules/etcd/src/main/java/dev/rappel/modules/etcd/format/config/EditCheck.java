package dev.rappel.modules.etcd.format.config;

import dev.rappel.engine.value.YamlNode;
import dev.rappel.modules.etcd.format.config.ConfigTranslation.FileChange;
import dev.rappel.modules.etcd.format.config.ConfigTranslation.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Parses edited files again, and checks that they give the intended options and that nothing else has changed. */
final class EditCheck {
    /** The directives in which etcd's options are edited. */
    private static final Set<String> OPTION_DIRECTIVES = Set.of("ExecStart", "Environment", "UnsetEnvironment");

    private EditCheck() {}

    /** Returns how an edit misses its aim, if it does. */
    static Optional<Refusal> of(MemberConfig config, List<ConfigTranslator.Outcome> outcomes, List<FileChange> files) {
        for (FileChange file : files) {
            List<ConfigTranslator.Outcome> changed = outcomes.stream()
                    .filter(outcome -> outcome.changed()
                            && outcome.setting().location().path().equals(file.path()))
                    .toList();
            Optional<String> fault = fault(config.source(), file, changed);
            if (fault.isPresent()) {
                return Optional.of(
                        new Refusal(
                                "the configuration",
                                file.path(),
                                "Rappel's edit would not read back as intended: " + fault.get(),
                                "write each option on a line of its own, without comments between continued lines, and try again"));
            }
        }
        return Optional.empty();
    }

    private static Optional<String> fault(
            ConfigSources source, FileChange file, List<ConfigTranslator.Outcome> changed) {
        Function<String, List<String>> read;
        if (source.unitFiles().stream().anyMatch(unit -> unit.path().equals(file.path()))) {
            read = EditCheck::unitItems;
        } else if (source.environmentFiles().stream()
                .anyMatch(other -> other.path().equals(file.path()))) {
            read = EditCheck::environmentItems;
        } else if (source.manifest()
                .filter(manifest -> manifest.path().equals(file.path()))
                .isPresent()) {
            read = EditCheck::manifestItems;
        } else {
            return Optional.empty();
        }
        List<String> before = read.apply(file.before());
        List<String> after = read.apply(file.after());
        List<String> replaced =
                changed.stream().map(outcome -> outcome.setting().name()).toList();
        Optional<String> lost = before.stream()
                .filter(item -> !after.contains(item) && !isEditable(item, replaced))
                .findFirst()
                .map(item -> nameOf(item) + " would be lost");
        return lost.or(() -> changed.stream()
                .flatMap(outcome -> outcome.replacements().stream())
                .filter(wanted -> after.stream().noneMatch(item -> mentions(item, wanted.name())))
                .findFirst()
                .map(wanted -> wanted.name() + " would be missing"));
    }

    /** A word without a name is the value of a flag, or an option of a container's runtime. */
    private static boolean isEditable(String item, List<String> replaced) {
        return replaced.stream().anyMatch(name -> mentions(item, name))
                || (!replaced.isEmpty() && !item.contains("=") && !item.startsWith("--"));
    }

    private static boolean mentions(String item, String option) {
        return item.contains("-" + option) || item.contains(ReplacementOption.variable(option));
    }

    private static String nameOf(String item) {
        return item.split("=", 2)[0];
    }

    /** Returns the words of the directives with options, and every other directive as a whole. */
    private static List<String> unitItems(String text) {
        ParsedUnitFile unit = ParsedUnitFile.of("", text);
        List<String> items = new ArrayList<>();
        for (ParsedUnitFile.Directive directive : unit.directives()) {
            if (OPTION_DIRECTIVES.contains(directive.key())) {
                unit.words(directive).forEach(word -> items.add(word.value()));
            } else {
                items.add("[%s] %s=%s"
                        .formatted(
                                directive.section(),
                                directive.key(),
                                text.substring(directive.start(), directive.end())));
            }
        }
        return items;
    }

    private static List<String> environmentItems(String text) {
        return ParsedEnvironmentFile.of("", text).variables().stream()
                .map(variable -> variable.name() + "=" + variable.value())
                .toList();
    }

    private static List<String> manifestItems(String text) {
        ParsedPodManifest manifest = ParsedPodManifest.of("", text);
        return Stream.concat(
                        manifest.image().map(image -> "image=" + image.text()).stream(),
                        manifest.command().stream().map(YamlNode.Scalar::text))
                .toList();
    }
}
