package dev.rappel.modules.etcd.access.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SnapshotStreamTest {
    private final ByteArrayOutputStream file = new ByteArrayOutputStream();

    @ParameterizedTest
    @CsvSource({"0, 1", "8, 1", "101, 32768", "10, 300000"})
    void every_byte_arrives_in_order(int messages, int size) {
        FakeMember member = new FakeMember(messages, size, Status.OK);
        ByteString sent = ByteString.copyFrom(member.unsent);

        assertThat(member.copyTo(file)).isEqualTo(sent.size());
        assertThat(ByteString.copyFrom(file.toByteArray()).equals(sent)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 8, 101})
    void a_broken_stream_fails_with_its_status(int messages) {
        FakeMember member = new FakeMember(messages, 100, Status.UNAVAILABLE);

        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(() -> member.copyTo(file))
                .extracting(StatusRuntimeException::getStatus)
                .isEqualTo(Status.UNAVAILABLE);
    }

    @Test
    void a_failed_write_cancels_the_call_before_all_is_requested() throws IOException {
        FakeMember member = new FakeMember(100, 100, Status.OK);
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();

        assertThatExceptionOfType(UncheckedIOException.class).isThrownBy(() -> member.copyTo(closed));
        assertThat(member.cancelled).isTrue();
        assertThat(member.unsent).isNotEmpty();
    }

    @Test
    void an_interrupt_cancels_the_call_and_stays_pending() {
        FakeMember member = new FakeMember(100, 100, Status.OK);
        Thread.currentThread().interrupt();

        assertThatExceptionOfType(StatusRuntimeException.class).isThrownBy(() -> member.copyTo(file));
        assertThat(Thread.interrupted()).isTrue();
        assertThat(member.cancelled).isTrue();
    }

    /** Sends random blobs as they are requested, and then a status. */
    private static final class FakeMember extends Channel {
        final Queue<ByteString> unsent = new ArrayDeque<>();
        final Status end;
        boolean cancelled;

        FakeMember(int messages, int size, Status end) {
            this.end = end;
            for (int i = 0; i < messages; i++) {
                byte[] blob = new byte[size];
                new Random(i).nextBytes(blob);
                unsent.add(ByteString.copyFrom(blob));
            }
        }

        long copyTo(OutputStream out) {
            return SnapshotStream.copy(this, CallOptions.DEFAULT, Channels.newChannel(out)::write);
        }

        @Override
        public String authority() {
            return "member";
        }

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            return new ClientCall<>() {
                private @Nullable Listener<A> listener;

                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    this.listener = listener;
                }

                @Override
                public void request(int count) {
                    for (int i = 0; i < count && listener != null; i++) {
                        if (unsent.isEmpty()) {
                            listener.onClose(end, new Metadata());
                            listener = null;
                        } else {
                            var message = SnapshotResponse.newBuilder()
                                    .setBlob(unsent.remove())
                                    .build();
                            listener.onMessage(
                                    method.parseResponse(message.toByteString().newInput()));
                        }
                    }
                }

                @Override
                public void cancel(@Nullable String message, @Nullable Throwable cause) {
                    cancelled = true;
                }

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(Q message) {}
            };
        }
    }
}
