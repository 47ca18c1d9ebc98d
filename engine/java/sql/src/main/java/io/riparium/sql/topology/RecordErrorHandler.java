package io.riparium.sql.topology;

import io.riparium.sql.format.RegistryUnavailableException;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.streams.errors.DeserializationExceptionHandler;
import org.apache.kafka.streams.errors.ErrorHandlerContext;
import org.apache.kafka.streams.errors.ProcessingExceptionHandler;
import org.apache.kafka.streams.processor.api.Record;

/**
 * Skips a record that cannot be read, and reports a row that cannot be written. A failure of Kafka, a store
 * or the schema registry fails the query.
 */
public final class RecordErrorHandler implements DeserializationExceptionHandler, ProcessingExceptionHandler {
    private QueryDiagnostics diagnostics;

    @Override
    public void configure(Map<String, ?> config) {
        diagnostics = (QueryDiagnostics) config.get(QueryDiagnostics.PROPERTY);
    }

    @Override
    public DeserializationExceptionHandler.Response handleError(ErrorHandlerContext context,
            ConsumerRecord<byte[], byte[]> record, Exception error) {
        if (RegistryUnavailableException.isCauseOf(error)) {
            return DeserializationExceptionHandler.Response.fail();
        }
        diagnostics.read.increment();
        diagnostics.skip(DropReason.UNREADABLE_RECORD, record, error);
        return DeserializationExceptionHandler.Response.resume();
    }

    @Override
    public ProcessingExceptionHandler.Response handleError(ErrorHandlerContext context, Record<?, ?> record,
            Exception error) {
        // FormatException is an IllegalArgumentException.
        Throwable cause = error instanceof IllegalArgumentException ? error : RowTooLargeException.in(error);
        if (cause == null || RegistryUnavailableException.isCauseOf(error)) {
            return ProcessingExceptionHandler.Response.fail();
        }
        diagnostics.refuse(Examples.of(context, cause), cause);
        return ProcessingExceptionHandler.Response.resume();
    }
}
