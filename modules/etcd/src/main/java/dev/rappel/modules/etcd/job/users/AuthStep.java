package dev.rappel.modules.etcd.job.users;

import com.google.protobuf.ByteString;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.AuthCalls;
import dev.rappel.modules.etcd.member.passwords.Grant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One request that changes the users or roles. Its act holds all of it but the password.
 *
 * @param name the user or the role that changes
 * @param role the one that a user gets or loses
 */
record AuthStep(Operation operation, String name, String role, Optional<Grant> grant) {
    /** In the order in which they are made: access is granted before any is taken away. */
    enum Operation {
        DISABLE,
        ADD_ROLE,
        GRANT_PERMISSION,
        ADD_USER,
        SET_PASSWORD,
        GRANT_ROLE,
        REPLACE_PERMISSION,
        REVOKE_ROLE,
        REVOKE_PERMISSION,
        DELETE_USER,
        DELETE_ROLE,
        ENABLE
    }

    AuthStep(Operation operation, String name) {
        this(operation, name, "", Optional.empty());
    }

    AuthStep(Operation operation, String user, String role) {
        this(operation, user, role, Optional.empty());
    }

    AuthStep(Operation operation, String role, Grant grant) {
        this(operation, role, "", Optional.of(grant));
    }

    boolean setsPassword(AuthArguments args) {
        return (operation == Operation.ADD_USER || operation == Operation.SET_PASSWORD)
                && args.passwordOf(name).isPresent();
    }

    /** Whether it takes something away that only a snapshot keeps. */
    boolean deletes() {
        return switch (operation) {
            case REPLACE_PERMISSION, REVOKE_ROLE, REVOKE_PERMISSION, DELETE_USER, DELETE_ROLE -> true;
            case DISABLE, ADD_ROLE, GRANT_PERMISSION, ADD_USER, SET_PASSWORD, GRANT_ROLE, ENABLE -> false;
        };
    }

    Act toAct(AuthArguments args) {
        Act act = switch (operation) {
            case DISABLE ->
                Act.quiet(Act.Kind.CHANGE, "authentication", "disable: any client can then read and write all keys");
            case ADD_ROLE -> Act.quiet(Act.Kind.CREATE, "role " + name, "add");
            case GRANT_PERMISSION -> Act.quiet(Act.Kind.CHANGE, "role " + name, "grant " + grant.orElseThrow());
            case ADD_USER ->
                Act.quiet(
                        Act.Kind.CREATE,
                        "user " + name,
                        setsPassword(args) ? "add, with a password" : "add, without a password");
            case SET_PASSWORD -> Act.quiet(Act.Kind.CHANGE, "user " + name, "change the password");
            case GRANT_ROLE -> Act.quiet(Act.Kind.CHANGE, "user " + name, "grant the role " + role);
            case REPLACE_PERMISSION ->
                Act.quiet(Act.Kind.CHANGE, "role " + name, "change the access to " + grant.orElseThrow());
            case REVOKE_ROLE -> Act.quiet(Act.Kind.CHANGE, "user " + name, "revoke the role " + role);
            case REVOKE_PERMISSION -> Act.quiet(Act.Kind.CHANGE, "role " + name, "revoke " + grant.orElseThrow());
            case DELETE_USER -> Act.quiet(Act.Kind.REMOVE, "user " + name, "not declared");
            case DELETE_ROLE -> Act.quiet(Act.Kind.REMOVE, "role " + name, "not declared");
            case ENABLE ->
                Act.quiet(Act.Kind.CHANGE, "authentication", "enable: clients without a user are then rejected");
        };
        return act.withDetails(Map.of(
                "operation",
                operation.name(),
                "name",
                name,
                "role",
                role,
                "grant",
                grant.map(known -> String.join(" ", known.access().name(), hex(known.key()), hex(known.end())))
                        .orElse("")));
    }

    static AuthStep of(Act act) {
        UnaryOperator<String> detail = key -> act.details().getOrDefault(key, "");
        Optional<Grant> grant = Optional.of(detail.apply("grant"))
                .filter(text -> !text.isEmpty())
                .map(text -> text.split(" ", -1))
                .map(parts -> new Grant(
                        Grant.Access.valueOf(parts[0]), ByteString.fromHex(parts[1]), ByteString.fromHex(parts[2])));
        return new AuthStep(
                Operation.valueOf(detail.apply("operation")), detail.apply("name"), detail.apply("role"), grant);
    }

    private static String hex(ByteString bytes) {
        return HexFormat.of().formatHex(bytes.toByteArray());
    }

    void send(AuthCalls calls, AuthArguments args) throws Failure, InterruptedException {
        switch (operation) {
            case DISABLE -> calls.disable();
            case ADD_ROLE -> calls.addRole(name);
            case GRANT_PERMISSION, REPLACE_PERMISSION ->
                calls.grantPermission(name, grant.orElseThrow().toMessage());
            case ADD_USER -> calls.addUser(name, args.passwordOf(name));
            case SET_PASSWORD -> calls.setPassword(name, args.passwordOf(name).orElseThrow());
            case GRANT_ROLE -> calls.grantRole(name, role);
            case REVOKE_ROLE -> calls.revokeRole(name, role);
            case REVOKE_PERMISSION ->
                calls.revokePermission(name, grant.orElseThrow().toMessage());
            case DELETE_USER -> calls.deleteUser(name);
            case DELETE_ROLE -> calls.deleteRole(name);
            case ENABLE -> calls.enable();
        }
    }
}
