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
    /** The size limit for a response body, which is held in memory. */
    static final int MAX_BODY_BYTES = 4 << 20;

    private static final int MAX_LINE_BYTES = 1 << 13;
    private static final int MAX_HEADER_BYTES = 1 << 16;

    private final ByteChannel channel;
    private final EmbeddedChannel codec = new EmbeddedChannel(
            new HttpClientCodec(MAX_LINE_BYTES, MAX_HEADER_BYTES, 1 << 13, false),
            new HttpObjectAggregator(MAX_BODY_BYTES));

    private HttpExchange(ByteChannel channel) {
        this.channel = channel;
    }

    /**
     * Sends the request and waits for the complete response.
     *
     * @throws IOException with a user-facing message if there is no valid response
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
            return readResponse();
        } catch (TooLongFrameException e) {
            throw new IOException("the response is larger than " + (MAX_BODY_BYTES >> 20) + " MiB", e);
        }
    }

    private HttpReply readResponse() throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(1 << 14);
        boolean begun = false;
        while (true) {
            boolean hasMore = channel.read(buffer) >= 0;
            begun |= buffer.position() > 0;
            if (hasMore) {
                boolean _ = codec.writeInbound(Unpooled.copiedBuffer(buffer.flip()));
            } else {
                end();
            }
            buffer.clear();
            for (FullHttpResponse response = codec.readInbound(); response != null; response = codec.readInbound()) {
                try {
                    if (response.decoderResult().isFailure()) {
                        throw decodingError(response.decoderResult().cause());
                    }
                    // Other 1xx statuses are interim responses.
                    if (response.status().code() >= 200 || response.status().code() == 101) {
                        return reply(response);
                    }
                } finally {
                    response.release();
                }
            }
            if (!hasMore) {
                throw new EOFException(
                        begun
                                ? "the connection closed in the middle of the response"
                                : "the connection closed without a response");
            }
        }
    }

    /** Signals EOF to the codec, which completes a response that has no length. */
    private void end() {
        try {
            boolean _ = codec.finish();
        } catch (PrematureChannelClosureException cut) {
            // No response is decoded, so the caller reports the EOF.
        }
    }

    private static IOException decodingError(Throwable cause) {
        return cause instanceof TooLongFrameException
                ? new IOException("the response headers are larger than 64 KiB", cause)
                : new IOException("the response is not valid HTTP/1.1: " + cause.getMessage(), cause);
    }

    private static HttpReply reply(FullHttpResponse response) {
        Map<String, String> headers = new LinkedHashMap<>();
        response.headers()
                .forEach(header -> headers.merge(
                        header.getKey().toLowerCase(Locale.ROOT),
                        header.getValue().strip(),
                        (one, other) -> one + ", " + other));
        byte[] body = new byte[response.content().readableBytes()];
        response.content().readBytes(body);
        return HttpReply.of(response.status().code(), response.status().reasonPhrase(), headers, body);
    }
}
