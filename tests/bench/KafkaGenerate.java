import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.metadata.placement.UsableBroker;
import org.apache.kafka.tools.reassign.ReassignPartitionsCommand;

/**
 * For each cluster that planner.cpp has saved, prints the bytes that kafka-reassign-partitions.sh --generate
 * would copy.
 */
public class KafkaGenerate {
    public static void main(String[] paths) throws Exception {
        for (String path : paths) {
            System.out.println(copiedBytes(Files.readAllLines(Path.of(path))));
        }
    }

    private static long copiedBytes(List<String> lines) throws Exception {
        List<UsableBroker> brokers = new ArrayList<>();
        for (String rack : lines.get(0).split(" ")) {
            brokers.add(new UsableBroker(brokers.size() + 1, Optional.of(rack), false));
        }

        Map<TopicPartition, List<Integer>> current = new HashMap<>();
        Map<TopicPartition, Long> sizes = new HashMap<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] words = line.split(" ");
            TopicPartition partition = new TopicPartition(words[0], Integer.parseInt(words[1]));
            sizes.put(partition, Long.parseLong(words[2]));
            current.put(partition, Arrays.stream(words).skip(3).map(Integer::valueOf).toList());
        }

        // This is all that --generate does after it has read the cluster.
        Method generate = ReassignPartitionsCommand.class.getDeclaredMethod("calculateAssignment", Map.class,
                List.class);
        generate.setAccessible(true);
        Map<?, ?> proposed = (Map<?, ?>) generate.invoke(null, current, brokers);

        long bytes = 0;
        for (TopicPartition partition : current.keySet()) {
            List<?> added = new ArrayList<>((List<?>) proposed.get(partition));
            added.removeAll(current.get(partition));
            bytes += added.size() * sizes.get(partition);
        }
        return bytes;
    }
}
