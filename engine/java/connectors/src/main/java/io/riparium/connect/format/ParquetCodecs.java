package io.riparium.connect.format;

import com.github.luben.zstd.Zstd;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.compression.CompressionCodecFactory;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.xerial.snappy.Snappy;

/** Page compression. Parquet's own codec factory needs Hadoop. */
final class ParquetCodecs implements CompressionCodecFactory {
    private static final int MAX_PAGE_BYTES = 64 << 20;

    @Override
    public BytesInputCompressor getCompressor(CompressionCodecName name) {
        return new Codec(name);
    }

    @Override
    public BytesInputDecompressor getDecompressor(CompressionCodecName name) {
        return new Codec(name);
    }

    @Override
    public void release() {}

    private record Codec(CompressionCodecName name) implements BytesInputCompressor, BytesInputDecompressor {
        @Override
        public BytesInput compress(BytesInput page) throws IOException {
            return switch (name) {
                case UNCOMPRESSED -> page;
                case SNAPPY -> BytesInput.from(Snappy.compress(bytes(page)));
                case ZSTD -> BytesInput.from(Zstd.compress(bytes(page)));
                case GZIP -> {
                    var out = new ByteArrayOutputStream();
                    try (var gzip = new GZIPOutputStream(out)) {
                        page.writeAllTo(gzip);
                    }
                    yield BytesInput.from(out);
                }
                default -> throw unsupported();
            };
        }

        @Override
        public BytesInput decompress(BytesInput page, int size) throws IOException {
            if (size > MAX_PAGE_BYTES) throw new IOException("A Parquet page is larger than 64 MiB");

            byte[] compressed = bytes(page);
            return BytesInput.from(switch (name) {
                case UNCOMPRESSED -> compressed;
                case ZSTD -> Zstd.decompress(compressed, size);
                case SNAPPY -> {
                    if (Snappy.uncompressedLength(compressed) != size)
                        throw new IOException("A page is corrupt");
                    yield Snappy.uncompress(compressed);
                }
                case GZIP -> gunzip(compressed, size);
                default -> throw unsupported();
            });
        }

        @Override
        public void decompress(ByteBuffer in, int compressedSize, ByteBuffer out, int size)
                throws IOException {
            out.put(bytes(decompress(BytesInput.from(in.slice(in.position(), compressedSize)), size)));
        }

        @Override
        public CompressionCodecName getCodecName() {
            return name;
        }

        @Override
        public void release() {}

        private IOException unsupported() {
            return new IOException(
                    "The Parquet codec " + name + " is not supported. Use snappy, gzip or zstd");
        }
    }

    private static byte[] gunzip(byte[] compressed, int size) throws IOException {
        try (var gzip = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
            return gzip.readNBytes(size);
        }
    }

    private static byte[] bytes(BytesInput page) throws IOException {
        var out = new ByteArrayOutputStream((int) page.size());
        page.writeAllTo(out);
        return out.toByteArray();
    }
}
