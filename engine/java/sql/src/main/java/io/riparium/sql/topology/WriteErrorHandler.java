package io.riparium.sql.topology;

import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.streams.errors.DefaultProductionExceptionHandler;
import org.apache.kafka.streams.errors.ErrorHandlerContext;

/** Reports a record that cannot be serialized, or that the broker refuses because of its content. */
public final class WriteErrorHandler extends DefaultProductionExceptionHandler {
    private QueryDiagnostics diagnostics;

    @Override
    public void configure(Map<String, ?> config) {
        super.configure(config);
        diagnostics = (QueryDiagnostics) config.get(QueryDiagnostics.PROPERTY);
    }

    @Override
    public Response handleError(ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record,
            Exception error) {
        boolean refused = error instanceof RecordTooLargeException || error instanceof InvalidRecordException
                || error instanceof InvalidTimestampException;
        return refused ? skip(context, error) : super.handleError(context, record, error);
    }

    @Override
    @SuppressWarnings("rawtypes")
    public Response handleSerializationError(ErrorHandlerContext context, ProducerRecord record,
            Exception error,
            SerializationExceptionOrigin origin) {
        return skip(context, error);
    }

    private Response skip(ErrorHandlerContext context, Exception error) {
        diagnostics.refuse(Examples.of(context, error), error);
        return Response.resume();
    }
}
