// A share consumer with explicit acknowledgement. It uses the line protocol of ../../harness/peer.py.
//
//     java ShareMember ADDRESSES GROUP TOPIC [SETTING=VALUE ..]
//
// The settings are group configs, added to share.auto.offset.reset=earliest.
//
//     take                       Poll and return partition:offset:delivery for each record,
//                                or nothing after a timeout.
//     accept|release|reject|renew PARTITION:OFFSET ..      Acknowledge records of the last poll.
//     commit                     Commit, and return the error of each partition that has one.

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

public class ShareMember {
    private static final Map<String, ConsumerRecord<byte[], byte[]>> TAKEN = new HashMap<>();

    private static void configure(Properties settings, String group, List<String> wanted) throws Exception {
        List<AlterConfigOp> changes = new ArrayList<>();
        for (String one : wanted) {
            String[] both = one.split("=", 2);
            changes.add(new AlterConfigOp(new ConfigEntry(both[0], both[1]), AlterConfigOp.OpType.SET));
        }
        try (Admin admin = Admin.create(settings)) {
            admin.incrementalAlterConfigs(
                    Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), changes)).all().get();
        }
    }

    private static String take(KafkaShareConsumer<byte[], byte[]> member) {
        StringBuilder response = new StringBuilder("ok");
        long end = System.nanoTime() + Duration.ofSeconds(4).toNanos();

        while (response.length() == 2 && System.nanoTime() < end)
            for (ConsumerRecord<byte[], byte[]> record : member.poll(Duration.ofMillis(500))) {
                String name = record.partition() + ":" + record.offset();
                TAKEN.put(name, record);
                response.append(' ').append(name).append(':')
                        .append(record.deliveryCount().orElse((short) 0));
            }
        return response.toString();
    }

    private static String handle(KafkaShareConsumer<byte[], byte[]> member, List<String> words) {
        if (words.get(0).equals("take")) return take(member);

        if (words.get(0).equals("commit")) {
            StringBuilder response = new StringBuilder("ok");
            member.commitSync().forEach((partition, error) -> error.ifPresent(
                    what -> response.append(' ').append(partition.partition()).append(':')
                            .append(what.getClass().getSimpleName())));
            return response.toString();
        }

        AcknowledgeType type = AcknowledgeType.valueOf(words.get(0).toUpperCase(Locale.ROOT));
        for (String name : words.subList(1, words.size())) member.acknowledge(TAKEN.get(name), type);
        return "ok";
    }

    public static void main(String[] arguments) throws Exception {
        Properties settings = new Properties();
        settings.put("bootstrap.servers", arguments[0]);

        List<String> wanted = new ArrayList<>(List.of("share.auto.offset.reset=earliest"));
        wanted.addAll(Arrays.asList(arguments).subList(3, arguments.length));
        configure(settings, arguments[1], wanted);

        settings.put("group.id", arguments[1]);
        settings.put("share.acknowledgement.mode", "explicit");

        try (KafkaShareConsumer<byte[], byte[]> member =
                new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(),
                        new ByteArrayDeserializer())) {
            member.subscribe(List.of(arguments[2]));

            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = lines.readLine(); line != null && !line.equals("leave"); line =
                    lines.readLine()) {
                String response;
                try {
                    response = handle(member, List.of(line.split(" ")));
                } catch (Exception error) {
                    response = "failed " + error;
                }
                System.out.println(response.replace('\n', ' '));
            }
        }

        System.out.println("ok");
    }
}
