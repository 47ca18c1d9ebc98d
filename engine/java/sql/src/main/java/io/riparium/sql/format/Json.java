package io.riparium.sql.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteFeature;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;

/**
 * Runs Jackson's streaming parser and generator, with limits for untrusted text. Any thread. Throws
 * FormatException.
 */
final class Json {
    /** Starts on a value's first token, and stops on its last. */
    interface Parsing<T> {
        T read(JsonParser in) throws IOException;
    }

    interface Generating {
        void write(JsonGenerator out) throws IOException;
    }

    static final int MAX_DEPTH = 200;
    /** Escapes can make a text six times as long as RowBudget estimates. */
    private static final int MAX_WRITTEN_BYTES = 48 << 20;
    /** The factory caches thousands of names. */
    private static final int MAX_NAME_LENGTH = 4_096;
    private static final JsonFactory FACTORY = new JsonFactoryBuilder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).maxNameLength(MAX_NAME_LENGTH)
                            .maxNumberLength(Scalars.MAX_NUMBER_LENGTH).build())
            .disable(JsonFactory.Feature.CHARSET_DETECTION).disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER).build();

    private Json() {}

    /** Parses UTF-8 text that holds exactly one value. */
    static <T> T parse(byte[] text, Parsing<T> parsing) {
        try (JsonParser in = FACTORY.createParser(text)) {
            if (in.nextToken() == null) {
                throw new FormatException("Invalid JSON: the text is empty.");
            }

            T value = parsing.read(in);
            if (in.nextToken() != null) {
                throw new FormatException("Invalid JSON: more text follows the value.");
            }
            return value;
        } catch (IOException | NumberFormatException e) {
            String cause =
                    e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage();
            throw new FormatException(
                    "Invalid JSON: " + String.valueOf(cause).replaceFirst(" \\([^(]*\\[Source: .*", ""));
        }
    }

    static byte[] generate(Generating generating) {
        ByteArrayOutputStream text = new ByteArrayOutputStream(0) {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                if (count > MAX_WRITTEN_BYTES) {
                    throw new FormatException(
                            "The JSON text is larger than " + (MAX_WRITTEN_BYTES >> 20) + " MiB.");
                }
                super.write(bytes, offset, length);
            }
        };

        try (JsonGenerator out = FACTORY.createGenerator(text)) {
            generating.write(out);
        } catch (IOException e) {
            throw new FormatException("Cannot write JSON: " + e.getMessage());
        }
        return text.toByteArray();
    }

    /** Reads a value as text without spaces. Numbers keep their spelling. */
    static String compactText(JsonParser in) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = FACTORY.createGenerator(text)) {
            do {
                if (in.currentToken().isNumeric()) {
                    out.writeNumber(in.getText());
                } else {
                    out.copyCurrentEvent(in);
                }
            } while (!out.getOutputContext().inRoot() && in.nextToken() != null);
        }

        return text.toString();
    }
}
