package dev.rappel.modules.etcd.job.users;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ControlMachineWrite;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.LocalFileWriter;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.platform.DurableFiles;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.EtcdArguments;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Writes the present users and roles to a new file on the control machine. */
public final class AuthExportModule
        implements LocalFileWriter<AuthExportModule.Arguments, AuthExportModule.State>,
                ResultlessModule<AuthExportModule.Arguments, AuthExportModule.State> {
    /** Arguments of {@code etcd.auth_export}. */
    public record Arguments(
            @Doc("The file on the machine that runs rappel.") @ExampleValue("users.yml")
            Path dest,

            @Doc("How long a member may take to write a change to its database.")
            @DefaultFromVariable("etcd_quorum_timeout")
            @DefaultValue("20s")
            @ExampleValue("1m")
            Duration timeout,

            @FlattenedRecord MemberAccess access)
            implements EtcdArguments {}

    /** How the file compares with the cluster. */
    public enum State {
        MISSING,
        CURRENT,
        DIFFERENT
    }

    public static final ModuleSpec<Arguments> SPEC = ModuleSpec.of("etcd.auth_export", Arguments.class, """
            Writes the users and roles, without passwords, as a variable file for `etcd.auth`. It never replaces \
            a file, to which somebody may have added the passwords.\
            """, """
            - name: Write the users and roles as variables
              etcd.auth_export:
                dest: users.yml
              become: true
              run_once: true
            """);

    @Override
    public ModuleSpec<Arguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<Arguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            String variables = variables(host, call);
            try {
                return Files.readString(call.args().dest()).equals(variables) ? State.CURRENT : State.DIFFERENT;
            } catch (NoSuchFileException missing) {
                return State.MISSING;
            } catch (IOException notOurs) {
                return State.DIFFERENT;
            }
        });
    }

    private static String variables(HostAccess host, ModuleCall<Arguments> call) throws Failure, InterruptedException {
        Etcd etcd = Etcd.of(host, call);
        HostAccess voter = etcd.survey().voterHost(host);
        try (EtcdClient rpc = etcd.on(voter).client()) {
            rpc.linearizableRead(call.args().timeout());
            return AuthVariables.of(
                    CommittedAuth.await(etcd.on(voter), rpc, call.args().timeout()));
        }
    }

    @Override
    public Change<State> diff(State state, ModuleCall<Arguments> call) {
        String file = LocalPaths.asWritten(call.args().dest());
        return switch (state) {
            case CURRENT -> new Change.None<>();
            case DIFFERENT -> new Change.Blocked<>(file + " exists, with other content", "name another file");
            case MISSING ->
                new Change.Some<>(
                        List.of(Act.quiet(Act.Kind.CREATE, file, "users and roles, without passwords")
                                .withEffects(List.of(new ControlMachineWrite()))),
                        State.CURRENT,
                        Set.of());
        };
    }

    @Override
    public Value.MapValue act(HostAccess host, ModuleCall<Arguments> call, Act act)
            throws Failure, InterruptedException {
        try {
            String variables = variables(host, call);
            // Private, because the passwords will be added to it.
            Files.createFile(
                    call.args().dest(),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(call.args().dest(), variables);
            DurableFiles.flush(call.args().dest());
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot write " + call.args().dest())
                    .help("name a new file in a directory that you can write to");
        }
        return ModuleCall.nothing();
    }

    @Override
    public Optional<Path> localOutput(ModuleCall<Arguments> call) {
        return Optional.of(call.args().dest());
    }

    @Override
    public boolean writesOnlyLocally() {
        return true;
    }

    @Override
    public Undo undo(State before, ModuleCall<Arguments> call, Change.Some<State> change) {
        return new Undo.Nothing();
    }
}
