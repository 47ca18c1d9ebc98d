import static org.junit.jupiter.api.Assertions.*;

import io.riparium.junit.Listener;
import io.riparium.junit.RipariumCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A user's JUnit tests, which release/test_libraries*_test.py run. */
class ExtensionSuite {
    static String write(Properties properties, String topic) throws InterruptedException {
        try (var producer = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            return "offset " + producer.send(new ProducerRecord<>(topic, "v")).get().offset();
        } catch (ExecutionException error) {
            return error.getCause().getClass().getSimpleName();
        }
    }

    static class FromSnapshot {
        @RegisterExtension
        RipariumCluster kafka = RipariumCluster.snapshot("../../../data/snapshots/1.riparium-snapshot");

        @Test
        void theTopicHasItsRecords() throws Exception {
            assertEquals("offset 3", write(kafka.clientProperties(Listener.PLAINTEXT), "orders"));
        }
    }

    static class Fresh {
        @RegisterExtension
        RipariumCluster kafka = RipariumCluster.file("shop.yaml").withAwsIdentity("checkout");

        @RepeatedTest(2)
        void thePolicyApplies() throws Exception {
            assertEquals("offset 0", write(kafka.clientProperties(Listener.IAM), "orders"));
            assertEquals("TopicAuthorizationException",
                    write(kafka.clientProperties(Listener.IAM), "payments"));
            assertTrue(kafka.clusterArn().contains("shop-prod"));
            assertTrue(assertThrows(IllegalStateException.class,
                    () -> kafka.runScenario("patching", "--", "true")).getMessage()
                    .contains("real AWS credentials"));
        }

        @AfterAll
        static void thePropertiesAreRestored() {
            assertNull(System.getProperty("aws.accessKeyId"));
        }
    }

    static class Shared {
        @RegisterExtension
        static RipariumCluster kafka =
                RipariumCluster.preset("ha").withTopics("orders:1").withListeners(Listener.SCRAM);

        @RepeatedTest(2)
        void recordsStayAndFaultsDoNot(RepetitionInfo info) throws Exception {
            assertEquals("offset " + (info.getCurrentRepetition() - 1),
                    write(kafka.clientProperties(Listener.SCRAM), "orders"));
            kafka.failRequests("Produce", "INVALID_RECORD");
            assertEquals("InvalidRecordException", write(kafka.clientProperties(Listener.SCRAM), "orders"));
        }

        @Nested
        class Inner {
            @Test
            void faults() {
                kafka.stopBroker(1);
                kafka.startBroker(1);
                kafka.killBroker(2);
                kafka.freezeBroker(3);
                kafka.cutAz("b");
                kafka.delayRequests("Produce", Duration.ofMillis(250));

                String status = kafka.ctl("status", "-o", "json");
                assertTrue(status.contains("\"frozen\":true") && status.contains("\"cut\":true"), status);
                assertTrue(kafka.ctl("fault", "rule", "list").contains("250"));
            }
        }

        @AfterAll
        static void errorsHaveTheCause() {
            assertTrue(assertThrows(IllegalStateException.class, () -> kafka.createTopic("orders", 1))
                    .getMessage()
                    .contains("exists"));
            assertTrue(assertThrows(IllegalStateException.class,
                    () -> kafka.clientProperties(Listener.PLAINTEXT)).getMessage()
                    .contains("not open"));
        }
    }

    static class Scenarios {
        @RegisterExtension
        RipariumCluster kafka = RipariumCluster.preset("single").withTopics("orders:1");

        @Test
        void eachVerdictHasItsOutcome(@TempDir Path folder) {
            String report = "--report=" + folder;
            String[] options = {"--yes", report, "--check",
                    "test $KAFKA_BOOTSTRAP_SERVERS != " + kafka.bootstrapServers()};
            assertTrue(RipariumCluster.runScenarioOnNewCluster("pause.yaml", options)
                    .contains("Result: passed"));
            String summary =
                    assertThrows(AssertionError.class, () -> kafka.runScenario("pause.yaml", options))
                            .getMessage();
            assertTrue(summary.contains("FAILED  test") && summary.contains(folder + "/report.html"),
                    summary);
            assertTrue(assertThrows(IllegalStateException.class,
                    () -> kafka.runScenario("app-crash", report, "--", "false"))
                    .getMessage().contains("exited with code 1"));
        }
    }

    static class WholeRun {
        @RegisterExtension
        static RipariumCluster kafka = RipariumCluster.preset("single").withAwsIdentity("root").shared();

        @BeforeAll
        static void anotherClusterRemovesItsProperties() {
            System.clearProperty("aws.endpointUrl");
        }

        @Test
        void classesShareTheCluster() {
            assertNotNull(System.getProperty("aws.endpointUrl"));
            assertSame(kafka, Failing.kafka);
            kafka.createTopic("orders", 1);
        }
    }

    static class Failing {
        @RegisterExtension
        static RipariumCluster kafka = RipariumCluster.preset("single").withAwsIdentity("root").shared();

        @Test
        void fails() {
            fail("on purpose");
        }
    }

    static class Killed {
        @RegisterExtension
        RipariumCluster kafka = RipariumCluster.preset("single");

        @Test
        void isKilled() throws Exception {
            System.out.println(kafka.ctl("status", "-o", "json"));
            new ProcessBuilder("sh", "-c", "kill -9 $PPID").start().waitFor();
        }
    }
}
