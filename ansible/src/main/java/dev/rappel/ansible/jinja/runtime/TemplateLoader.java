package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.util.Optional;

/** Loads the files that includes and lookups name. Its methods throw {@link JinjaException}. */
public interface TemplateLoader {
    /** A compiled template file. */
    interface Template extends Statement {
        /** Returns the output with its own type, and with the trailing newlines of the source if it is a string. */
        Object value(Evaluation evaluation);

        String text(Evaluation evaluation);

        /** Evaluates each of its includes, lookups and variables by itself. */
        void searchFiles(FileSearch search, Evaluation evaluation);
    }

    /** Returns the format of {@code ansible_managed} in a template file, unless a variable overrides it. */
    String managedText();

    /** Returns the search that the files are reported to, if the evaluation serves one. */
    Optional<FileSearch> search();

    /** Returns the text of a file, as a secret if it is encrypted. */
    Value text(Path file);

    /** @param included whether another template includes or imports this one */
    Template compile(Path file, Syntax syntax, boolean included);
}
