// A peer for ../../msk/msk_sdks_test.py that uses the AWS SDK for Java. Each input line is "OPERATION JSON",
// with URL-encoded JSON.

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Scanner;

import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.services.kafka.KafkaClient;
import software.amazon.awssdk.utils.builder.SdkBuilder;

public class Sdk {
    // Uses the service model's member names, as the other SDKs do.
    static Object plain(Object value) {
        if (value instanceof SdkBytes bytes) return bytes.asByteArray();
        if (value instanceof Instant) return value.toString();
        if (value instanceof List<?> list) return list.stream().map(Sdk::plain).toList();
        if (!(value instanceof SdkPojo pojo)) return value;
        var members = new HashMap<String, Object>();
        for (SdkField<?> field : pojo.sdkFields())
            members.put(field.memberName(), plain(field.getValueOrDefault(pojo)));
        return members;
    }

    public static void main(String[] arguments) throws Exception {
        ObjectMapper json =
                JsonMapper.builder().enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_PROPERTIES).build();
        KafkaClient client = KafkaClient.create();

        for (Scanner lines = new Scanner(System.in); lines.hasNext();) {
            String name = lines.next();
            Class<?> input = Class.forName("software.amazon.awssdk.services.kafka.model." + name + "Request");
            Class<?> builder = (Class<?>) input.getMethod("serializableBuilderClass").invoke(null);
            Object request =
                    ((SdkBuilder<?, ?>) json.readValue(URLDecoder.decode(lines.next(), UTF_8), builder))
                            .build();

            Object answer =
                    KafkaClient.class.getMethod(name.substring(0, 1).toLowerCase() + name.substring(1), input)
                            .invoke(client, request);
            System.out.println("ok " + URLEncoder.encode(json.writeValueAsString(plain(answer)), UTF_8));
        }
    }
}
