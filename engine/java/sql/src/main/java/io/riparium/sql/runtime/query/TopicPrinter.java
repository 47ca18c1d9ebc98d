package io.riparium.sql.runtime.query;

import io.riparium.sql.format.RecordPrinter;
import io.riparium.sql.format.SerdeFactory;
import io.riparium.sql.syntax.Statement;
import io.riparium.sql.types.Column;
import io.riparium.sql.types.Row;
import io.riparium.sql.types.SqlType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Turns the records of a topic into the rows of PRINT. One thread only. */
final class TopicPrinter {
    static final List<Column> COLUMNS = List.of(
            new Column("ROWTIME", SqlType.Primitive.TIMESTAMP),
            new Column("PARTITION", SqlType.Primitive.INTEGER),
            new Column("OFFSET", SqlType.Primitive.BIGINT), new Column("KEY", SqlType.Primitive.STRING),
            new Column("VALUE", SqlType.Primitive.STRING), new Column("KEY_FORMAT", SqlType.Primitive.STRING),
            new Column("VALUE_FORMAT", SqlType.Primitive.STRING));

    private final RecordPrinter keys;
    private final RecordPrinter values;
    private final long interval;
    private long count;

    TopicPrinter(SerdeFactory serdes, Statement.Print print) {
        keys = new RecordPrinter(serdes, print.topic().value(), true);
        values = new RecordPrinter(serdes, print.topic().value(), false);
        interval = print.interval();
    }

    /** Returns nothing for the records that INTERVAL skips. */
    Optional<Row> print(ConsumerRecord<byte[], byte[]> record) {
        if (count++ % interval != 0) {
            return Optional.empty();
        }
        RecordPrinter.Text key = keys.print(record.key());
        RecordPrinter.Text value = values.print(record.value());
        return Optional.of(new Row(record.timestamp() < 0 ? null : Instant.ofEpochMilli(record.timestamp()),
                record.partition(),
                record.offset(), key.text(), value.text(), key.format(), value.format()));
    }
}
