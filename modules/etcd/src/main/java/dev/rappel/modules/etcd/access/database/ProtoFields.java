package dev.rappel.modules.etcd.access.database;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.util.Set;

/** A protobuf message of etcd's storage, for which its client library has no class. A missing field has its default. */
public record ProtoFields(UnknownFieldSet fields) {
    public static final ProtoFields EMPTY = new ProtoFields(UnknownFieldSet.getDefaultInstance());

    public static ProtoFields parse(ByteString bytes) throws IOException {
        return new ProtoFields(UnknownFieldSet.parseFrom(bytes));
    }

    public long number(int field) {
        return fields.getField(field).getVarintList().stream().findFirst().orElse(0L);
    }

    public ByteString bytes(int field) {
        return ByteString.copyFrom(fields.getField(field).getLengthDelimitedList());
    }

    /** Returns the numbers of the fields that are set. */
    public Set<Integer> present() {
        return fields.asMap().keySet();
    }

    public ProtoFields with(int field, long number) {
        return with(field, UnknownFieldSet.Field.newBuilder().addVarint(number));
    }

    public ProtoFields with(int field, ByteString bytes) {
        return with(field, UnknownFieldSet.Field.newBuilder().addLengthDelimited(bytes));
    }

    private ProtoFields with(int field, UnknownFieldSet.Field.Builder value) {
        return new ProtoFields(fields.toBuilder().addField(field, value.build()).build());
    }

    public ByteString toBytes() {
        return fields.toByteString();
    }
}
