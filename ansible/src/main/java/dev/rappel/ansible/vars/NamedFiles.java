package dev.rappel.ansible.vars;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.FileSearch;
import java.util.function.BiConsumer;

/** A part of a task that has no value, and only reports the files that an argument names to a {@link FileSearch}. */
public record NamedFiles(BiConsumer<FileSearch, HostScope> reporter) implements Evaluable {
    @Override
    public Binding evaluate(HostScope scope) {
        scope.files().search().ifPresent(search -> reporter.accept(search, scope));
        return new Binding.Omitted();
    }
}
