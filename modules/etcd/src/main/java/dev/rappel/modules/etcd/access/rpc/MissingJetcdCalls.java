package dev.rappel.modules.etcd.access.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import java.util.List;

/**
 * gRPC calls and fields that jetcd lacks, encoded as protobuf unknown fields. The field numbers
 * come from etcd's rpc.proto.
 */
public final class MissingJetcdCalls {
    public static final MethodDescriptor<Empty, Empty> DOWNGRADE = method("etcdserverpb.Maintenance/Downgrade");

    public static final MethodDescriptor<Empty, Empty> AUTH_STATUS = method("etcdserverpb.Auth/AuthStatus");

    private static final int DOWNGRADE_ACTION = 1;
    private static final int DOWNGRADE_TARGET = 2;
    private static final int AUTH_ENABLED = 2;
    private static final int MEMBERS_LINEARIZABLE = 1;

    private MissingJetcdCalls() {}

    private static MethodDescriptor<Empty, Empty> method(String name) {
        return MethodDescriptor.<Empty, Empty>newBuilder()
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(name)
                .setRequestMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
                .setResponseMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
                .build();
    }

    /** Builds a {@link #DOWNGRADE} request. */
    static Empty downgrade(DowngradeAction action, String target) {
        return Empty.newBuilder()
                .setUnknownFields(number(DOWNGRADE_ACTION, action.number()).toBuilder()
                        .addField(
                                DOWNGRADE_TARGET,
                                UnknownFieldSet.Field.newBuilder()
                                        .addLengthDelimited(ByteString.copyFromUtf8(target))
                                        .build())
                        .build())
                .build();
    }

    /** Decodes an {@link #AUTH_STATUS} response. */
    static boolean isAuthEnabled(Empty answer) {
        List<Long> enabled = answer.getUnknownFields().getField(AUTH_ENABLED).getVarintList();
        return !enabled.isEmpty() && enabled.getLast() != 0;
    }

    /**
     * Returns the field that makes a member list request linearizable. Members before 3.5 ignore
     * it.
     */
    static UnknownFieldSet linearizable() {
        return number(MEMBERS_LINEARIZABLE, 1);
    }

    private static UnknownFieldSet number(int field, long value) {
        return UnknownFieldSet.newBuilder()
                .addField(
                        field,
                        UnknownFieldSet.Field.newBuilder().addVarint(value).build())
                .build();
    }

    /** Returns {@code AuthUserAddRequest.options}, field 3, whose field 1 is {@code no_password}. */
    static UnknownFieldSet userAddOptions(boolean noPassword) {
        ByteString options = UnknownFieldSet.newBuilder()
                .mergeVarintField(1, noPassword ? 1 : 0)
                .build()
                .toByteString();
        return UnknownFieldSet.newBuilder()
                .mergeLengthDelimitedField(3, options)
                .build();
    }
}
