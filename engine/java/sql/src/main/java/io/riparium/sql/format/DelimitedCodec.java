package io.riparium.sql.format;

import io.riparium.sql.types.Column;
import io.riparium.sql.types.Row;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.kafka.common.utils.Utils;

/** The DELIMITED format: one line of CSV (RFC 4180), in which an empty field is NULL. */
final class DelimitedCodec implements RowCodec {
    private final List<Column> columns;
    private final CSVFormat csv;

    DelimitedCodec(List<Column> columns, char delimiter) {
        this.columns = columns;
        csv = CSVFormat.DEFAULT.builder().setDelimiter(delimiter).get();
    }

    @Override
    public byte[] write(String topic, Row row) {
        StringBuilder line = new StringBuilder();
        try {
            for (int i = 0; i < columns.size(); i++) {
                csv.print(row.get(i) == null ? null : Scalars.storedText(row.get(i)), line, i == 0);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }

        return Utils.utf8(line.toString());
    }

    @Override
    public Row read(String topic, byte[] bytes) {
        String[] fields = split(bytes);
        if (fields.length != columns.size()) {
            throw new FormatException(
                    "Expected " + columns.size() + " delimited fields, but found " + fields.length + ".");
        }

        Object[] values = new Object[fields.length];
        for (int i = 0; i < fields.length; i++) {
            try {
                values[i] = fields[i].isEmpty() ? null : Scalars.parse(columns.get(i).type(), fields[i]);
            } catch (FormatException e) {
                throw e.in(columns.get(i).name());
            }
        }
        return new Row(values);
    }

    String[] split(byte[] bytes) {
        try (CSVParser parser = CSVParser.parse(Utils.utf8(bytes), csv)) {
            Iterator<CSVRecord> lines = parser.iterator();
            String[] fields = lines.hasNext() ? lines.next().values() : new String[]{""};

            if (lines.hasNext()) {
                throw new FormatException("A delimited record has more than one line.");
            }
            return fields;
        } catch (IOException | UncheckedIOException e) {
            throw new FormatException("A delimited record has a misplaced double quote.");
        }
    }
}
