package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.text.SourceSpan;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What an evaluation can read.
 *
 * @param variables returns {@link Binding.Undefined} for a name that is not set
 * @param overriding returns the variables as they are with some replaced, also in the templates of the others
 * @param files the files for includes and lookups
 * @param environment the environment variables for {@code lookup('env', …)}
 * @param impurity is run when the evaluation uses something other than variables, such as a file or chance
 * @param task the task that the evaluation is for
 */
public record JinjaContext(
        Function<String, Binding> variables,
        Function<Map<String, Binding>, Function<String, Binding>> overriding,
        TemplateLoader files,
        Function<String, Optional<String>> environment,
        ExternalPlugins plugins,
        TemplateRules rules,
        Runnable impurity,
        Optional<SourceSpan> task) {

    /** Creates a context that has only the interpreter's own plugins. */
    public JinjaContext(
            Function<String, Binding> variables, TemplateLoader files, Function<String, Optional<String>> environment) {
        this(
                variables,
                _ -> variables,
                files,
                environment,
                ExternalPlugins.NONE,
                TemplateRules.CURRENT,
                () -> {},
                Optional.empty());
    }
}
