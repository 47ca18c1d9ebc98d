package io.riparium.connect.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.util.Map;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceDelaysTest {
    private static BaseSourceTask start(String name, String settings) throws ClassNotFoundException {
        BaseSourceTask task =
                Utils.newInstance("io.riparium.connect." + name + "SourceTask", BaseSourceTask.class);
        task.initialize(Fixtures.fake(SourceTaskContext.class,
                Map.of("offsetStorageReader",
                        Fixtures.fake(OffsetStorageReader.class, Map.of("offsets", Map.of())))));
        task.start(
                Fixtures.config("kafka.topic=t kinesis.stream=s aws.cloudwatch.log.group=g s3.bucket.name=b "
                        + "connection.url=jdbc:mysql://h/d aws.access.key.id=a aws.secret.access.key=b "
                        + "aws.secret.key.id=b "
                        + settings));
        return task;
    }

    @ParameterizedTest
    @CsvSource({"kinesis.Kinesis,kinesis.throughput.exceeded.backoff.ms", "jdbc.Jdbc,connection.backoff.ms",
            "s3.S3,s3.retry.backoff.ms"})
    void theDelayAfterAnErrorIsConfigurable(String name, String key) throws ClassNotFoundException {
        BaseSourceTask task = start(name, key + "=777");
        assertEquals(777, task.configure().retryMs());
        task.stop();
    }

    @ParameterizedTest
    @CsvSource({"kinesis.Kinesis,kinesis.base.url,kinesis.empty.records.backoff.ms",
            "cloudwatch.CloudWatchLogs,aws.cloudwatch.logs.url,aws.poll.interval.ms"})
    void theDelayAfterAnEmptyResponseIsConfigurable(String name, String urlKey, String key) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write(Utils.utf8("{}"));
            exchange.close();
        });
        server.start();

        BaseSourceTask task =
                start(name, key + "=777 " + urlKey + "=http://127.0.0.1:" + server.getAddress().getPort());
        try {
            assertEquals(777, task.open("s").read().delayMs());
        } finally {
            task.stop();
            server.stop(0);
        }
    }
}
