package io.riparium.connect.format;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.apache.commons.io.input.BoundedInputStream;
import org.apache.commons.io.output.CloseShieldOutputStream;

/** A temporary file that the operating system removes even after kill -9. Its streams share one position. */
public record TempFile(FileChannel channel) implements Closeable {
    public static TempFile create() throws IOException {
        return new TempFile(
                FileChannel.open(Files.createTempFile("riparium-s3-", null), StandardOpenOption.READ,
                        StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE));
    }

    /** Closing the stream leaves the file open. */
    public OutputStream output() {
        return new BufferedOutputStream(CloseShieldOutputStream.wrap(Channels.newOutputStream(channel)));
    }

    /** Returns an unbuffered stream over a range of bytes. Closing it leaves the file open. */
    public InputStream input(long start, long length) {
        try {
            return BoundedInputStream.builder()
                    .setInputStream(Channels.newInputStream(channel.position(start)))
                    .setMaxCount(length).setPropagateClose(false).get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public InputStream input() {
        return input(0, Long.MAX_VALUE);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
