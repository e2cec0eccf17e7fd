package dev.rappel.modules.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpObjectAggregator;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** The HTTP/1.1 client: sends one request over a blocking channel and reads the response. */
public final class HttpExchange {
    /** More of an answer is not worth keeping in a run's memory. */
    static final int LARGEST = 4 << 20;

    private static final int LONGEST_LINE = 1 << 13;
    private static final int LONGEST_HEAD = 1 << 16;

    private final ByteChannel channel;
    private final EmbeddedChannel codec =
            new EmbeddedChannel(
                    new HttpClientCodec(LONGEST_LINE, LONGEST_HEAD, 1 << 13, false),
                    new HttpObjectAggregator(LARGEST));

    private HttpExchange(ByteChannel channel) {
        this.channel = channel;
    }

    /**
     * Sends the request and waits for the whole answer.
     *
     * @throws IOException when there is none, with a message for people
     */
    public static HttpReply send(ByteChannel channel, FullHttpRequest request) throws IOException {
        HttpExchange exchange = new HttpExchange(channel);
        try {
            return exchange.send(request);
        } finally {
            boolean _ = exchange.codec.finishAndReleaseAll();
        }
    }

    private HttpReply send(FullHttpRequest request) throws IOException {
        boolean _ = codec.writeOutbound(request);
        for (ByteBuf part = codec.readOutbound(); part != null; part = codec.readOutbound()) {
            for (ByteBuffer bytes : part.nioBuffers()) {
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
            }
            part.release();
        }
        try {
            return answer();
        } catch (TooLongFrameException e) {
            throw new IOException("the answer is larger than " + (LARGEST >> 20) + " MiB", e);
        }
    }

    private HttpReply answer() throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(1 << 14);
        boolean begun = false;
        while (true) {
            boolean more = channel.read(buffer) >= 0;
            begun |= buffer.position() > 0;
            if (more) {
                boolean _ = codec.writeInbound(Unpooled.copiedBuffer(buffer.flip()));
            } else {
                end();
            }
            buffer.clear();
            for (FullHttpResponse response = codec.readInbound();
                    response != null;
                    response = codec.readInbound()) {
                try {
                    if (response.decoderResult().isFailure()) {
                        throw broken(response.decoderResult().cause());
                    }
                    // Others only say that the answer is still to come.
                    if (response.status().code() >= 200 || response.status().code() == 101) {
                        return reply(response);
                    }
                } finally {
                    response.release();
                }
            }
            if (!more) {
                throw new EOFException(
                        begun
                                ? "the connection ended in the middle of the answer"
                                : "the connection ended without an answer");
            }
        }
    }

    /** An answer without a length is whole once the connection ends. */
    private void end() {
        try {
            boolean _ = codec.finish();
        } catch (PrematureChannelClosureException cut) {
            // Then there is no answer to read, which is told as such.
        }
    }

    private static IOException broken(Throwable cause) {
        return cause instanceof TooLongFrameException
                ? new IOException("the answer's head is larger than 64 KiB", cause)
                : new IOException(
                        "what answers there does not speak HTTP/1.1: " + cause.getMessage(), cause);
    }

    private static HttpReply reply(FullHttpResponse response) {
        Map<String, String> headers = new LinkedHashMap<>();
        response.headers()
                .forEach(header ->
                        headers.merge(
                                header.getKey().toLowerCase(Locale.ROOT),
                                header.getValue().strip(),
                                (one, other) -> one + ", " + other));
        byte[] body = new byte[response.content().readableBytes()];
        response.content().readBytes(body);
        return HttpReply.of(response.status().code(), headers, body);
    }
}
