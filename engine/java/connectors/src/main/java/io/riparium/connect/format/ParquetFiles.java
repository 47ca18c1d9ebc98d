package io.riparium.connect.format;

import java.io.IOException;
import java.io.OutputStream;
import org.apache.commons.io.output.CountingOutputStream;
import org.apache.parquet.io.DelegatingPositionOutputStream;
import org.apache.parquet.io.DelegatingSeekableInputStream;
import org.apache.parquet.io.InputFile;
import org.apache.parquet.io.OutputFile;
import org.apache.parquet.io.PositionOutputStream;
import org.apache.parquet.io.SeekableInputStream;

/** Parquet's file interfaces for files without a path. */
final class ParquetFiles {
    private ParquetFiles() {}

    record Input(TempFile file) implements InputFile {
        /** Parquet uses this as the subject of its errors. */
        @Override
        public String toString() {
            return "The object";
        }

        @Override
        public long getLength() throws IOException {
            return file.channel().size();
        }

        @Override
        public SeekableInputStream newStream() {
            return new DelegatingSeekableInputStream(file.input()) {
                @Override
                public long getPos() throws IOException {
                    return file.channel().position();
                }

                @Override
                public void seek(long position) throws IOException {
                    file.channel().position(position);
                }
            };
        }
    }

    record Output(OutputStream out) implements OutputFile {
        @Override
        public PositionOutputStream create(long blockSize) {
            var counted = new CountingOutputStream(out);
            return new DelegatingPositionOutputStream(counted) {
                @Override
                public long getPos() {
                    return counted.getByteCount();
                }
            };
        }

        @Override
        public PositionOutputStream createOrOverwrite(long blockSize) {
            return create(blockSize);
        }

        @Override
        public boolean supportsBlockSize() {
            return false;
        }

        @Override
        public long defaultBlockSize() {
            return 0;
        }
    }
}
