package dev.rappel.cli.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.rappel.cli.terminal.SafeWriter;
import dev.rappel.cli.terminal.Streams;

/** All text leaves through a {@link SafeWriter}, which only {@link Streams} hands out. */
@AnalyzeClasses(packages = "dev.rappel", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("full")
final class OutputExitTest {
    private static final String WAYS_OUT = String.join(
            "|",
            "java.lang.System.(out|err)",
            "java.io.FileDescriptor.(out|err)",
            "java.io.Console.(printf|format|writer|readLine|readPassword)\\(.*",
            "java.lang.Throwable.printStackTrace\\(\\)",
            "picocli.CommandLine.(getOut|getErr)\\(\\)",
            "org.jline.terminal.Terminal.(writer|output)\\(\\)",
            "org.jline.utils.Display.update.*");

    /**
     * The exceptions carry bytes that have passed the exit: {@code StandardOutput} is below it, {@code TerminalInput}
     * and {@code LiveLines} have it sanitize what they write to the terminal, and {@code OutputFile} streams a plan or
     * report whose writer has masked it.
     */
    @ArchTest
    static final ArchRule nothing_else_reaches_the_process_output = noClasses()
            .that()
            .haveNameNotMatching(".*\\.(Streams|StandardOutput|TerminalInput|LiveLines|OutputFile)(\\$.*)?")
            .should()
            .accessTargetWhere(describe(
                    "is an output of the process",
                    access -> access.getTarget().getFullName().matches(WAYS_OUT)));
}
