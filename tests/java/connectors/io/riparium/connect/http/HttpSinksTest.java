package io.riparium.connect.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.riparium.connect.common.Fixtures;
import io.riparium.connect.opensearch.OpenSearchSinkTask;
import io.riparium.connect.splunk.SplunkSinkTask;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the HTTP, OpenSearch and Splunk tasks against scripted responses. */
class HttpSinksTest {
    private final HttpServer server;
    private final List<String> responses = new CopyOnWriteArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<Long> rejected = new ArrayList<>();
    private SinkTask task;

    HttpSinksTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                    + new String(exchange.getRequestBody().readAllBytes(), UTF_8).replace('"', '\''));

            String response = responses.remove(0).replace('\'', '"');
            exchange.sendResponseHeaders(Integer.parseInt(response.substring(0, 3)), 0);
            exchange.getResponseBody().write(response.substring(3).getBytes(UTF_8));
            exchange.close();
        });

        server.start();
    }

    @AfterEach
    void stop() {
        task.stop();
        server.stop(0);
    }

    private void start(SinkTask sink, String config, String... script) {
        ErrantRecordReporter reporter = (record, error) -> {
            rejected.add(record.kafkaOffset());
            return null;
        };
        responses.addAll(List.of(script));
        task = sink;
        task.initialize(Fixtures.fake(SinkTaskContext.class, Map.of("errantRecordReporter", reporter)));
        task.start(
                Fixtures.config(config.replace("URL", "http://127.0.0.1:" + server.getAddress().getPort())));
    }

    private static List<SinkRecord> records(Object... values) {
        return IntStream.range(0, values.length).mapToObj(i -> Fixtures.sinkRecord(i, 1500, values[i]))
                .toList();
    }

    @Test
    void aRetrySendsOnlyWhatWasNotAccepted() {
        start(new HttpSinkTask(),
                "http.api.url=URL/${topic} behavior.on.null.values=delete retry.backoff.ms=1",
                "200", "503", "200", "200");
        List<SinkRecord> records = records("a", "b", null);
        assertThrows(RetriableException.class, () -> task.put(records));
        task.put(records);
        assertEquals(List.of("POST /t a", "POST /t b", "POST /t b", "DELETE /t/k%2F2 "), requests);
    }

    @Test
    void exhaustedRetriesFailTheTaskAndSkipNothing() {
        start(new HttpSinkTask(), "http.api.url=URL/hunter2 max.retries=1 retry.backoff.ms=1", "503", "503");
        assertThrows(RetriableException.class, () -> task.put(records("a")));
        var error = assertThrows(ConnectException.class, () -> task.put(records("a")));
        assertFalse(error instanceof RetriableException || error.getMessage().contains("hunter2"));
        assertEquals(List.of(), rejected);
    }

    @Test
    void aRedeliveryDuringTheBackoffIsNotARetry() {
        start(new HttpSinkTask(), "http.api.url=URL/ max.retries=1 retry.backoff.ms=3600000", "503", "503");
        List<SinkRecord> records = records("a");
        for (int i = 0; i < 3; i++) assertThrows(RetriableException.class, () -> task.put(records));
        assertEquals(1, requests.size());
    }

    @Test
    void onlyTheBadRecordOfABatchIsRejected() {
        start(new HttpSinkTask(), "http.api.url=URL/ batch.max.size=2 request.body.format=json", "400", "200",
                "400");
        task.put(records("{\"a\":1}", "{} x"));
        assertEquals("POST / [{'a':1},'{} x']", requests.get(0));
        assertEquals(List.of(1L), rejected);
    }

    @Test
    void aBulkRequestIsRepeatedFromItsFirstThrottledItem() {
        start(new OpenSearchSinkTask(), "connection.url=URL", "200 {'items':[{'index':{'status':201}},"
                + "{'index':{'status':400,'error':{}}},{'index':{'status':429,'error':{}}}]}",
                "200 {'items':[{'index':{'status':201}}]}");
        List<SinkRecord> records = records("{}", "{}", "{\n}", "{}\n{\"delete\":{}}");

        assertThrows(RetriableException.class, () -> task.put(records));
        task.put(records);
        assertEquals("POST /_bulk {'index':{'_index':'t','_id':'k/2'}}\n{ }\n",
                requests.get(1));
        assertEquals(List.of(3L, 1L), rejected);
    }

    @Test
    void aDocumentWithoutAKeyHasTheTimestampInItsId() {
        start(new OpenSearchSinkTask(), "connection.url=URL key.ignore=true",
                "200 {'items':[{'index':{'status':201}}]}");
        task.put(records("{}"));
        assertEquals(List.of("POST /_bulk {'index':{'_index':'t','_id':'t+0+0+1500'}}\n{}\n"), requests);
    }

    @Test
    void splunkContinuesAfterAnInvalidEvent() {
        start(new SplunkSinkTask(), "splunk.hec.uri=URL splunk.hec.token=x topics=r,s,t splunk.indexes=a,a,b",
                "400 {'code':6,'invalid-event-number':1}", "200 {'code':0}");
        task.put(records("one", "two", null, "three"));
        assertEquals("POST /services/collector/event {'event':'three','index':'b','time':1.500}",
                requests.get(1));
        assertEquals(List.of(1L), rejected);
    }

    @Test
    void splunkPollsUntilABatchIsAcknowledged() {
        start(new SplunkSinkTask(), "splunk.hec.uri=URL splunk.hec.token=x splunk.hec.ack.enabled=true "
                + "splunk.hec.raw=true splunk.sources=s",
                "200 {'code':0,'ackId':4}", "200 {'acks':{'4':false}}", "200 {'acks':{'4':true}}");
        task.put(records("a", "b"));
        String poll = "POST /services/collector/ack {'acks':[4]}";
        assertEquals(List.of("POST /services/collector/raw?source=s a\nb\n", poll, poll), requests);
    }

    /** The TLS handshake is part of connecting, and this socket never responds to it. */
    @ParameterizedTest
    @CsvSource({"http.api.url,http.connect.timeout.ms", "connection.url,connection.timeout.ms"})
    void connectingTimesOutBeforeTheRequest(String urlKey, String timeoutKey) throws IOException {
        try (var silent = new ServerSocket(0, 1, server.getAddress().getAddress())) {
            start(urlKey.startsWith("http") ? new HttpSinkTask() : new OpenSearchSinkTask(),
                    "%s=https://127.0.0.1:%d %s=50 http.request.timeout.ms=4000 read.timeout.ms=4000"
                            .formatted(urlKey, silent.getLocalPort(), timeoutKey));

            String error = assertThrows(RetriableException.class, () -> task.put(records("{}"))).getMessage();
            assertTrue(error.contains("HttpConnectTimeoutException"), error);
        }
    }
}
