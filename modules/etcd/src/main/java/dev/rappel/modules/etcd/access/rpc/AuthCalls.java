package dev.rappel.modules.etcd.access.rpc;

import dev.rappel.engine.text.Failure;
import io.etcd.jetcd.api.AuthDisableRequest;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleDeleteRequest;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthRoleRevokePermissionRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.AuthUserDeleteRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthUserRevokeRoleRequest;
import io.etcd.jetcd.api.Permission;
import java.util.Optional;
import java.util.function.Function;

/** The calls of an {@link EtcdClient} that change users and roles. Each one invalidates a JWT, so the next needs a new login. */
public final class AuthCalls {
    private final GrpcConnection connection;

    AuthCalls(GrpcConnection connection) {
        this.connection = connection;
    }

    public void enable() throws Failure, InterruptedException {
        call(
                "enable authentication",
                stub -> stub.authEnable(AuthEnableRequest.newBuilder().build()));
    }

    public void disable() throws Failure, InterruptedException {
        call(
                "disable authentication",
                stub -> stub.authDisable(AuthDisableRequest.newBuilder().build()));
    }

    public void addRole(String role) throws Failure, InterruptedException {
        call(
                "add the role " + role,
                stub -> stub.roleAdd(
                        AuthRoleAddRequest.newBuilder().setName(role).build()));
    }

    public void deleteRole(String role) throws Failure, InterruptedException {
        call(
                "delete the role " + role,
                stub -> stub.roleDelete(
                        AuthRoleDeleteRequest.newBuilder().setRole(role).build()));
    }

    public void grantPermission(String role, Permission permission) throws Failure, InterruptedException {
        call(
                "grant a permission to " + role,
                stub -> stub.roleGrantPermission(AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(role)
                        .setPerm(permission)
                        .build()));
    }

    public void revokePermission(String role, Permission permission) throws Failure, InterruptedException {
        call(
                "revoke a permission of " + role,
                stub -> stub.roleRevokePermission(AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole(role)
                        .setKey(permission.getKey())
                        .setRangeEnd(permission.getRangeEnd())
                        .build()));
    }

    public void addUser(String user, Optional<String> password) throws Failure, InterruptedException {
        call(
                "add the user " + user,
                stub -> stub.userAdd(AuthUserAddRequest.newBuilder()
                        .setName(user)
                        .setPassword(password.orElse(""))
                        .setUnknownFields(MissingJetcdCalls.userAddOptions(password.isEmpty()))
                        .build()));
    }

    public void setPassword(String user, String password) throws Failure, InterruptedException {
        call(
                "change the password of " + user,
                stub -> stub.userChangePassword(AuthUserChangePasswordRequest.newBuilder()
                        .setName(user)
                        .setPassword(password)
                        .build()));
    }

    public void deleteUser(String user) throws Failure, InterruptedException {
        call(
                "delete the user " + user,
                stub -> stub.userDelete(
                        AuthUserDeleteRequest.newBuilder().setName(user).build()));
    }

    public void grantRole(String user, String role) throws Failure, InterruptedException {
        call(
                "grant a role to " + user,
                stub -> stub.userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                        .setUser(user)
                        .setRole(role)
                        .build()));
    }

    public void revokeRole(String user, String role) throws Failure, InterruptedException {
        call(
                "revoke a role of " + user,
                stub -> stub.userRevokeRole(AuthUserRevokeRoleRequest.newBuilder()
                        .setName(user)
                        .setRole(role)
                        .build()));
    }

    private <A> void call(String action, Function<AuthGrpc.AuthBlockingStub, A> work)
            throws Failure, InterruptedException {
        var _ = connection.invoke(action, AuthGrpc::newBlockingStub, EtcdClient.FIRST_CALL_TIMEOUT, work);
    }
}
