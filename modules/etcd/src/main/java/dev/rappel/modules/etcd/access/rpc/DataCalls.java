package dev.rappel.modules.etcd.access.rpc;

import com.google.protobuf.ByteString;
import dev.rappel.engine.text.Failure;
import io.etcd.jetcd.api.HashRequest;
import io.etcd.jetcd.api.HashResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.zip.CRC32C;

/** Reads one member's own data, in ways that do not keep it from applying writes. */
public final class DataCalls {
    private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(30);

    private final GrpcConnection connection;
    private final long member;

    DataCalls(GrpcConnection connection, long member) {
        this.connection = connection;
        this.member = member;
    }

    /** Hashes the whole database as it is now, including leases and users. A write between two calls makes them differ. */
    public int hashDatabase(Duration deadline) throws Failure, InterruptedException {
        HashResponse answer = connection.invoke(
                "hash its database",
                MaintenanceGrpc::newBlockingStub,
                deadline,
                stub -> stub.hash(HashRequest.getDefaultInstance()));
        requireSameMember(member, answer.getHeader().getMemberId());
        return answer.getHash();
    }

    /** @param end exclusive; a zero byte for the end of all keys */
    public KeyPage keys(String start, String end, int limit, long revision) throws Failure, InterruptedException {
        RangeRequest request = at(start, revision)
                .setRangeEnd(ByteString.copyFrom(end, StandardCharsets.ISO_8859_1))
                .setLimit(limit)
                .setKeysOnly(true)
                .build();
        RangeResponse answer =
                connection.invoke("list its keys", KVGrpc::newBlockingStub, PAGE_TIMEOUT, stub -> stub.range(request));
        requireOwn(answer.getHeader());
        return new KeyPage(
                answer.getKvsList().stream()
                        .map(found -> new KeyPage.Entry(
                                found.getKey().toString(StandardCharsets.ISO_8859_1),
                                found.getCreateRevision(),
                                found.getModRevision(),
                                found.getVersion()))
                        .toList(),
                answer.getMore());
    }

    /** A checksum of some values, and their size. */
    public record Values(long checksum, long bytes) {}

    /** Reads the values of at most {@code max-txn-ops} keys. */
    public Values values(List<String> keys, long revision) throws Failure, InterruptedException {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        keys.forEach(key -> request.addSuccess(RequestOp.newBuilder().setRequestRange(at(key, revision))));
        TxnResponse answer = connection.invoke(
                "return its values", KVGrpc::newBlockingStub, PAGE_TIMEOUT, stub -> stub.txn(request.build()));
        requireOwn(answer.getHeader());
        CRC32C checksum = new CRC32C();
        long bytes = 0;
        for (var read : answer.getResponsesList()) {
            for (var found : read.getResponseRange().getKvsList()) {
                checksum.update(found.getKey().asReadOnlyByteBuffer());
                checksum.update(found.getValue().toByteArray());
                bytes += found.getValue().size();
            }
        }
        return new Values(checksum.getValue(), bytes);
    }

    private static RangeRequest.Builder at(String key, long revision) {
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFrom(key, StandardCharsets.ISO_8859_1))
                .setRevision(revision)
                .setSerializable(true);
    }

    private void requireOwn(ResponseHeader header) throws Failure {
        requireSameMember(member, header.getMemberId());
    }

    /** An advertised URL may lead to a load balancer, and so to any member. */
    public static void requireSameMember(long expected, long answering) throws Failure {
        if (answering != expected) {
            throw Failure.of(Failure.Kind.FAILED, "another member answered at its address")
                    .help("include its host in the play, and set etcd_endpoint to the address of its own member");
        }
    }
}
