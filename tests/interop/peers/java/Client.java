// A peer for ../../harness/contract.py that uses kafka-clients.
// Its interface has only JDK types, because each version has its own class loader.

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.regex.Pattern;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

public class Client implements Function<String[], String> {
    private final String brokers;
    private final Admin admin;
    private final Map<String, KafkaProducer<String, String>> producers = new HashMap<>();
    private final List<Thread> members = new ArrayList<>();
    private final Set<String> seen = new LinkedHashSet<>();
    private volatile boolean leaving;
    private RuntimeException failure;

    public Client(String brokers) {
        this.brokers = brokers;
        admin = Admin.create(with("client.id", "admin"));
    }

    private Properties with(String... pairs) {
        Properties all = new Properties();
        all.put("bootstrap.servers", brokers);
        for (int index = 0; index < pairs.length; index += 2) all.put(pairs[index], pairs[index + 1]);
        return all;
    }

    private KafkaProducer<String, String> producer(String... pairs) {
        return new KafkaProducer<>(with(pairs), new StringSerializer(), new StringSerializer());
    }

    private void produce(String topic, int first, int count, String codec, String kind) throws Exception {
        KafkaProducer<String, String> producer = producers.computeIfAbsent(codec + kind, key -> producer(
                "compression.type", codec, "enable.idempotence", String.valueOf(kind.equals("idempotent")),
                "linger.ms", "20"));

        List<Future<?>> sent = new ArrayList<>();
        for (int number = first; number < first + count; ++number) {
            String value = String.valueOf(number);
            ProducerRecord<String, String> record = new ProducerRecord<>(topic, "k" + value, value);
            record.headers().add("by", "contract".repeat(16).getBytes());
            sent.add(producer.send(record));
        }

        for (Future<?> one : sent) one.get();
    }

    private void subscribe(String topic, String group, int count, String protocol) {
        leaving = false;
        members.clear();
        seen.clear();
        failure = null;

        for (int index = 0; index < count; ++index) {
            Properties settings =
                    with("group.id", group, "group.protocol", protocol, "auto.offset.reset", "earliest");
            if (protocol.equals("classic"))
                settings.putAll(Map.of("session.timeout.ms", "6000", "heartbeat.interval.ms", "500"));

            Thread member = new Thread(() -> follow(topic, settings));
            member.start();
            members.add(member);
        }
    }

    /** Whether this is a 3.x client. */
    private static boolean isOlder() {
        return Client.class.getClassLoader()
                .getResource("org/apache/kafka/clients/consumer/SubscriptionPattern.class") == null;
    }

    private void follow(String topic, Properties settings) {
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            if (!topic.startsWith("^")) consumer.subscribe(List.of(topic));
            else
                if (settings.get("group.protocol").equals("consumer") && !isOlder())
                    consumer.subscribe(new SubscriptionPattern(topic));
                else
                    consumer.subscribe(Pattern.compile(topic));
            while (!leaving)
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100)))
                    addRecord(record.key() + "=" + record.value() + "/"
                            + new String(record.headers().lastHeader("by").value()));
        } catch (RuntimeException error) { // close() commits the offsets.
            fail(error);
        }
    }

    private synchronized void fail(RuntimeException error) {
        failure = error;
        notifyAll();
    }

    private synchronized void addRecord(String word) {
        seen.add(word);
        notifyAll();
    }

    private synchronized String read(int count) throws InterruptedException {
        while (seen.size() < count && failure == null) wait();
        if (failure != null) throw failure;
        return String.join(" ", seen);
    }

    private void leave() throws InterruptedException {
        leaving = true;
        for (Thread member : members) member.join();
    }

    private void transact(String topic, String id, int rounds) {
        try (KafkaProducer<String, String> producer = producer("transactional.id", id)) {
            producer.initTransactions();

            for (int number = 0; number < rounds; ++number) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(topic, String.valueOf(number)));
                if (number % 2 == 0) {
                    producer.commitTransaction();
                } else {
                    producer.flush();
                    producer.abortTransaction();
                }
            }
        }
    }

    private void copy(String source, String target, String group, int count) {
        Properties settings =
                with("group.id", group, "enable.auto.commit", "false", "auto.offset.reset", "earliest",
                        "isolation.level", "read_committed", "max.poll.records", "1");
        try (KafkaProducer<String, String> producer = producer("transactional.id", group);
                KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            producer.initTransactions();
            consumer.subscribe(List.of(source));

            while (count > 0) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(500))) {
                    producer.beginTransaction();
                    producer.send(new ProducerRecord<>(target, record.value()));
                    producer.sendOffsetsToTransaction(Map.of(new TopicPartition(source, record.partition()),
                            new OffsetAndMetadata(record.offset() + 1)), consumer.groupMetadata());
                    producer.commitTransaction();
                    --count;
                }
            }
        }
    }

    private void alter(String topic) throws Exception {
        admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(4))).all().get();
        Collection<AlterConfigOp> set =
                List.of(new AlterConfigOp(new ConfigEntry("retention.ms", "2000000"),
                        AlterConfigOp.OpType.SET));
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), set)).all()
                .get();
    }

    private String describe(String topic) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().size() + " "
                + admin.describeConfigs(List.of(resource)).all().get().get(resource).get("retention.ms")
                        .value();
    }

    @Override
    public String apply(String[] words) {
        try {
            String response = "";
            if (words[0].startsWith("admin_") && isOlder()) return "missing";

            switch (words[0]) {
                case "produce" -> produce(words[1], Integer.parseInt(words[2]), Integer.parseInt(words[3]),
                        words[4], words[5]);
                case "subscribe" -> subscribe(words[1], words[2], Integer.parseInt(words[3]), words[4]);
                case "read" -> response = read(Integer.parseInt(words[1]));
                case "leave" -> leave();
                case "transact" -> transact(words[1], words[2], Integer.parseInt(words[3]));
                case "copy" -> copy(words[1], words[2], words[3], Integer.parseInt(words[4]));
                case "create" -> admin.createTopics(List.of(
                        new NewTopic(words[1], 2, (short) 1).configs(Map.of("retention.ms", "1000000"))))
                        .all().get();
                case "alter" -> alter(words[1]);
                case "describe" -> response = describe(words[1]);
                case "drop" -> admin.deleteTopics(List.of(words[1])).all().get();
                case "admin_methods" -> response = AdminSteps.methods();
                case "admin_steps" -> response = new AdminSteps(admin, words[1]).names();
                case "admin_step" ->
                    response = new AdminSteps(admin, words[1]).run(Integer.parseInt(words[2]));
                default -> {
                    return "missing";
                }
            }
            return "ok " + response;
        } catch (Exception error) {
            return "failed " + error.toString().replace('\n', ' ');
        }
    }
}
