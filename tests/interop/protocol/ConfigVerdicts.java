// Validates every broker and topic config with Apache Kafka's own classes, using a list of edge-case values.
// Prints tests/data/configs.tsv, whose columns tests/data/README.md describes. configs_test.py runs it with
// Kafka's jars.

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;

import kafka.server.KafkaConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.server.DynamicThreadPool;
import org.apache.kafka.server.config.DynamicBrokerConfig;
import org.apache.kafka.server.config.DynamicConfig;
import org.apache.kafka.storage.internals.log.LogConfig;
import scala.Option;

public class ConfigVerdicts {
    /** Numbers at the limits of types and ranges, almost valid strings, and lists with empty items. */
    private static final String[] ODD = {
            "", " ", "x", "-", "+", "0", "1", "-1", "-2", "-3", "2", "3", "4", "5", "6", "9", "10", "11",
            "17", "18", "22", "23",
            "25", "26", "99", "100", "101", "500", "501", "1000", "1001", "1023", "1024", "2000", "2001",
            "10000", "10001",
            "30000",
            "30001", "60001", "86400", "86401", "524287", "524288", "1048575", "1048576", "8388607",
            "8388608", "104857600",
            "1073741824", "32767", "32768", "-32769", "-131072", "-131073", "2147483647", "2147483648",
            "-2147483649",
            "9223372036854775807", "9223372036854775808", "-9223372036854775808", " 7 ", "\t7\n", "+7", "+-7",
            "007", "1_000",
            "1,000",
            "1e3", "0x10", "7L", "0.5", "1.0", "1.5", "-0.1", ".5", "5.", "1d", "1f", "0x1p3", "1e400", "NaN",
            "nan", "Infinity",
            "-Infinity",
            "inf", "true", "TRUE", " False ", "yes", "null", "a,b", "a, b", "a,,b", ",", "a,", ",a", "a,a",
            "a, a", "A,a",
            "delete", "compact", "delete,", "delete,compact", "compact , delete", "delete,delete", "Delete",
            "none", "gzip",
            "GZIP", "lz4",
            "snappy", "zstd", "uncompressed", "producer", "zstd ", "CreateTime", "createtime",
            "LogAppendTime", "*", "*,",
            "*,1:2", "1:2",
            "1:2,3:4", "1:2,1:2", "1:2,", "1:", ":2", "1:2:3", "a:b", "required", "requested", "REQUIRED",
            "classic", "consumer",
            "classic,consumer", "classic,consumer,streams,share", "CLASSIC", "uniform", "range", "simple",
            "bidirectional",
            "UPGRADE",
            "PLAINTEXT", "SSL", "SASL_SSL", "plaintext", "PLAIN", "PLAIN,SCRAM-SHA-512", "DEFAULT", "RULE:x",
            "RS256", "es256",
            "INFO", "DEBUG", "info",
            "127.0.0.1:5", "host:5,host:6", "https://127.0.0.1/x", "/tmp/x", "com.example.Missing",
            "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder",
    };

    private static final Map<String, String> BROKER = Map.ofEntries(
            Map.entry("process.roles", "broker"),
            Map.entry("node.id", "1"),
            Map.entry("controller.quorum.voters", "101@127.0.0.1:9093"),
            Map.entry("controller.listener.names", "CONTROLLER"),
            Map.entry("listeners", "PLAINTEXT://127.0.0.1:9092"),
            Map.entry("advertised.listeners", "PLAINTEXT://127.0.0.1:9092"),
            Map.entry("inter.broker.listener.name", "PLAINTEXT"),
            Map.entry("broker.rack", "a"),
            Map.entry("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"),
            Map.entry("log.dirs", "/tmp/none"));

    private interface Validator {
        void ask(String value) throws Exception;
    }

    private static Properties with(String key, String value) {
        Properties properties = new Properties();
        properties.putAll(BROKER);
        properties.setProperty(key, value);
        return properties;
    }

    private static Properties only(String key, String value) {
        Properties properties = new Properties();
        properties.setProperty(key, value);
        return properties;
    }

    private static String text(String value) {
        return value.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n");
    }

    private static void verdicts(String where, String key, Validator validator) {
        StringBuilder taken = new StringBuilder();
        for (String value : ODD) {
            boolean fine = true;
            try {
                validator.ask(value);
            } catch (Exception refused) {
                fine = false;
            }
            taken.append(fine ? '1' : '0');
        }

        System.out.println(String.join("\t", "verdict", where, key, taken));
    }

    private static void keys(String where, Collection<ConfigDef.ConfigKey> keys) {
        Map<String, String> modes = DynamicBrokerConfig.dynamicConfigUpdateModes();
        TreeMap<String, ConfigDef.ConfigKey> sorted = new TreeMap<>();
        for (ConfigDef.ConfigKey key : keys) sorted.put(key.name, key);

        for (ConfigDef.ConfigKey key : sorted.values()) {
            boolean none = key.defaultValue == null || key.defaultValue == ConfigDef.NO_DEFAULT_VALUE;
            String preset = none ? "\\N" : text(ConfigDef.convertToString(key.defaultValue, key.type));
            String mode = where.equals("topic") ? "cluster-wide" : modes.getOrDefault(key.name, "read-only");
            System.out.println(String.join("\t", "key", where, key.name, key.type.toString(), preset, mode,
                    key.internalConfig ? "internal" : "public"));
        }
    }

    /** Validates as a running broker's ConfigAdminManager does. */
    private static void dynamic(KafkaConfig running, String key, String value, boolean ofOneBroker) {
        running.dynamicConfig().validate(only(key, value), ofOneBroker);
        DynamicThreadPool.validateReconfiguration(running, KafkaConfig.fromProps(with(key, value), false));
    }

    public static void main(String[] arguments) {
        for (String value : ODD) System.out.println("value\t" + text(value));
        List<ConfigDef.ConfigKey> broker = new ArrayList<>(KafkaConfig.configDef().configKeys().values());
        TreeSet<String> names = new TreeSet<>();
        for (ConfigDef.ConfigKey key : broker) names.add(key.name);
        for (ConfigDef.ConfigKey key : DynamicConfig.Broker.configKeys().values())
            if (names.add(key.name)) broker.add(key);
        keys("broker", broker);
        keys("topic", LogConfig.configDefCopy().configKeys().values());

        KafkaConfig running = KafkaConfig.fromProps(with("broker.rack", "a"), false);
        running.dynamicConfig().initialize(Option.empty());
        for (String name : new TreeSet<>(LogConfig.configNames()))
            verdicts("topic", name,
                    value -> LogConfig.validate(Map.of(), Map.of(name, value), running.extractLogConfigMap(),
                            false));
        for (String name : names)
            verdicts("static", name, value -> KafkaConfig.fromProps(with(name, value), false));
        for (String name : names) {
            verdicts("one broker", name, value -> dynamic(running, name, value, true));
            verdicts("all brokers", name, value -> dynamic(running, name, value, false));
        }
    }
}
