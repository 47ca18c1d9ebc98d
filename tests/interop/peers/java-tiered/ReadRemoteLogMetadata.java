import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.Arrays;
import java.util.HexFormat;
import org.apache.kafka.server.log.remote.metadata.storage.RemoteLogMetadataTopicPartitioner;
import org.apache.kafka.server.log.remote.metadata.storage.serialization.RemoteLogMetadataSerde;
import org.apache.kafka.server.log.remote.storage.RemoteLogMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadataUpdate;

/**
 * Decodes records of __remote_log_metadata with Apache Kafka's classes, and prints one line for each.
 * The argument is the topic's partition count. An input line is a record's partition and its value in
 * hexadecimal. The program fails if Kafka would choose another partition or another encoding.
 */
public final class ReadRemoteLogMetadata {
    public static void main(String[] args) throws IOException {
        var serde = new RemoteLogMetadataSerde();
        var partitioner = new RemoteLogMetadataTopicPartitioner(Integer.parseInt(args[0]));
        var input = new BufferedReader(new InputStreamReader(System.in));

        for (String line; (line = input.readLine()) != null;) {
            String[] fields = line.split(" ");
            byte[] value = HexFormat.of().parseHex(fields[1]);
            RemoteLogMetadata record = serde.deserialize(value);

            if (partitioner.metadataPartition(record.topicIdPartition()) != Integer.parseInt(fields[0])) {
                throw new AssertionError("Wrong partition: " + record);
            }
            if (!Arrays.equals(serde.serialize(record), value)) {
                throw new AssertionError("Wrong encoding: " + record);
            }

            System.out.println(record.topicIdPartition().topic() + " " + describe(record));
        }
    }

    private static String describe(RemoteLogMetadata record) {
        if (record instanceof RemoteLogSegmentMetadata segment) {
            return "%s offsets=%d-%d bytes=%d maxTimestamp=%d epochs=%s noAborts=%b".formatted(
                    segment.state(), segment.startOffset(), segment.endOffset(), segment.segmentSizeInBytes(),
                    segment.maxTimestampMs(), segment.segmentLeaderEpochs(), segment.isTxnIdxEmpty());
        }
        return record instanceof RemoteLogSegmentMetadataUpdate update ? update.state().toString()
                : "partition deletion";
    }
}
