package io.riparium.connect.extension;

import io.riparium.connect.extension.TranslationRules.Rule;
import io.riparium.connect.extension.WorkerEnvironment.PluginInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/** Applies {@link TranslationRules} to a connector configuration. It never removes a key. Any thread. */
final class Translator {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z.]+)}");
    private final TranslationRules rules;
    private final WorkerEnvironment worker;

    Translator(TranslationRules rules, WorkerEnvironment worker) {
        this.rules = rules;
        this.worker = worker;
    }

    boolean isStrict() {
        return worker.isStrict();
    }

    static String replacementNotice(String original, String replacement) {
        return original + " is not installed, so " + replacement + " runs instead.";
    }

    Translation translate(Map<String, String> original) {
        Translation config = new Translation(original);
        String requestedClass = config.get("connector.class");
        Optional<PluginInfo> connector = resolveWithKeys(config, "connector.class", "");
        List<Rule> connectorRules = connector.map(this::rulesFor).orElse(List.of());
        connectorRules.forEach(rule -> apply(config, "", rule));
        connector.filter(plugin -> plugin.className().equals(JdbcSinkTranslation.DEBEZIUM))
                .ifPresent(plugin -> translateJdbcSink(config, requestedClass, plugin.majorVersion()));
        resolveWithKeys(config, "key.converter", "key.converter.");
        resolveWithKeys(config, "value.converter", "value.converter.");
        for (String alias : Translation.split(config.get("transforms"))) {
            String prefix = "transforms." + alias + ".";
            resolveClass(config, prefix + "type")
                    .ifPresent(plugin -> rulesFor(plugin).forEach(rule -> apply(config, prefix, rule)));
        }

        if (connector.filter(PluginInfo::isSource).isPresent()
                && connectorRules.stream().noneMatch(Rule::createsTopics)) {
            enableTopicCreation(config);
        }

        return worker.isStrict() ? withholdRepairs(original, config.notices()) : config;
    }

    private Translation withholdRepairs(Map<String, String> original, List<String> notices) {
        Translation config = new Translation(original);
        renameInStrictMode(config, "", "connector.class");
        Translation.split(config.get("transforms"))
                .forEach(alias -> renameInStrictMode(config, "transforms." + alias + ".", "type"));
        List<String> repairs = notices.stream().filter(notice -> !config.notices().contains(notice)).toList();
        StrictMode.withhold(original, repairs).notices().forEach(config::addNotice);
        return config;
    }

    private void renameInStrictMode(Translation config, String prefix, String classKey) {
        for (Rule rule : worker.plugin(config.get(prefix + classKey)).map(this::rulesFor).orElse(List.of())) {
            if (rule.renamesInStrictMode())
                config.keysUnder(prefix).forEach(key -> rename(config, prefix, key, rule));
        }
    }

    /**
     * Takes a full or simple class name. Returns the class to use instead, unless the original is installed.
     */
    Optional<String> replacement(String name) {
        return rules.classes().entrySet().stream()
                .filter(entry -> ("." + entry.getKey()).endsWith("." + name)
                        && worker.plugin(entry.getKey()).isEmpty())
                .filter(entry -> worker.plugin(name).isEmpty() && !entry.getValue().endsWith("." + name))
                .map(Map.Entry::getValue).findFirst();
    }

    private void translateJdbcSink(Translation config, String requestedClass, int majorVersion) {
        JdbcSinkTranslation sink = new JdbcSinkTranslation(config,
                rules.table(rules.classes().containsKey(requestedClass) ? requestedClass
                        : JdbcSinkTranslation.DEBEZIUM));
        if (!rules.classes().containsKey(requestedClass)) {
            if (majorVersion >= 3) sink.renameKeys();
        } else if (majorVersion < 3) {
            config.reject("connector.class", "Install debezium-jdbc 3 to replace Confluent's sink.");
        } else {
            if (requestedClass.equals(JdbcSinkTranslation.REDSHIFT)) sink.renameRedshiftKeys();
            sink.substitute();
        }
    }

    private List<Rule> rulesFor(PluginInfo plugin) {
        return rules.rules().stream()
                .filter(rule -> plugin.className().matches(rule.classPattern())
                        && plugin.majorVersion() >= rule.minMajorVersion()
                        && (rule.maxMajorVersion() == 0 || plugin.majorVersion() <= rule.maxMajorVersion()))
                .toList();
    }

    /**
     * Applies the key table if one of Riparium's own classes runs. A class that the user named keeps its own
     * defaults.
     */
    private Optional<PluginInfo> resolveWithKeys(Translation config, String key, String prefix) {
        String requested = config.get(key);
        Optional<PluginInfo> plugin = resolveClass(config, key);

        plugin.map(PluginInfo::className).filter(name -> name.startsWith("io.riparium.")).ifPresent(name -> {
            boolean isReplaced = !config.get(key).equals(requested);
            KeyTable table = rules.table(isReplaced ? requested : name);
            table.check(config, prefix);
            table.rename(config, prefix, target -> true);
            if (isReplaced) table.addDefaults(config, prefix);
        });

        return plugin;
    }

    private Optional<PluginInfo> resolveClass(Translation config, String key) {
        String name = config.get(key);
        if (rules.classes().containsKey(name)) {
            replacement(name).ifPresent(
                    replacement -> config.set(key, replacement, replacementNotice(name, replacement)));
        }
        return worker.plugin(config.get(key));
    }

    private void apply(Translation config, String prefix, Rule rule) {
        config.keysUnder(prefix).forEach(key -> rename(config, prefix, key, rule));
        rule.values().forEach((key, replacements) -> {
            String old = config.get(prefix + key);
            if (replacements.containsKey(old)) {
                config.set(prefix + key, replacements.get(old),
                        "%s=%s is from %s, and was translated to %s.".formatted(prefix + key, old,
                                rule.origin(),
                                replacements.get(old)));
            }
        });

        for (TranslationRules.Default setting : rule.defaults()) {
            if (matches(config, prefix, setting.when())) {
                String value = PLACEHOLDER.matcher(setting.value())
                        .replaceAll(key -> Matcher.quoteReplacement(config.get(key.group(1))));
                config.setIfMissing(prefix + setting.key(), value,
                        "Added %s=%s: %s.".formatted(prefix + setting.key(), value, setting.reason()));
            }
        }

        rule.clients().stream().filter(client -> matches(config, prefix, client.when()))
                .forEach(client -> connect(config, client));
        if (rule.singleTask() && config.get("tasks.max").matches("\\+?0*([2-9]|[1-9]\\d+)")) {
            config.reject("tasks.max",
                    "This Debezium connector reads one database log and supports only a single task. Set "
                            + "tasks.max to 1.");
        }
    }

    private static boolean matches(Translation config, String prefix, Map<String, String> patterns) {
        return patterns.entrySet().stream()
                .allMatch(pattern -> config.get(prefix + pattern.getKey()).matches(pattern.getValue()));
    }

    private static void rename(Translation config, String prefix, String key, Rule rule) {
        rule.renames().keySet().stream().filter(key::matches).findFirst().ifPresent(pattern -> {
            String renamed = prefix + key.replaceFirst(pattern, rule.renames().get(pattern));
            config.setIfMissing(renamed, config.get(prefix + key),
                    "%s is from %s, and was translated to %s.".formatted(prefix + key, rule.origin(),
                            renamed));
        });
    }

    /** Completes a plugin's own Kafka clients, which would otherwise retry forever on a secured listener. */
    private void connect(Translation config, TranslationRules.Client client) {
        WorkerEnvironment.Connection own = worker.connection();
        List<String> servers = Translation.split(config.get(client.bootstrapKey()));
        List<String> unsecured =
                client.prefixes().stream()
                        .filter(prefix -> config.get(prefix + "security.protocol").isEmpty()).toList();
        boolean sameListener = !servers.isEmpty() && own.bootstrapServers().containsAll(servers);
        boolean sameBrokers = servers.stream().anyMatch(server -> isOnBrokerAddress(server, own));

        if (servers.isEmpty()
                || own.isSecured() && !sameListener && sameBrokers && unsecured.equals(client.prefixes())) {
            config.set(client.bootstrapKey(), WorkerConfigProvider.reference("bootstrap.servers"),
                    client.bootstrapKey() + " was set to the worker's bootstrap servers.");
        } else if (!sameListener || !own.isSecured()) {
            return;
        }

        String notice = "The clients under " + String.join("* and ", unsecured)
                + "* use the worker's security settings.";
        unsecured.forEach(prefix -> addSecurity(config, prefix, notice));
    }

    /** Adds the worker's security settings. A store that the user has configured is left alone. */
    private void addSecurity(Translation config, String prefix, String notice) {
        List<String> usersStores = Stream.of("ssl.truststore.", "ssl.keystore.")
                .filter(store -> !config.keysUnder(prefix + store).isEmpty()).toList();
        worker.connection().securityReferences().forEach((key, reference) -> {
            if (usersStores.stream().noneMatch(key::startsWith)) {
                config.setIfMissing(prefix + key, reference, notice);
            }
        });
    }

    /**
     * Each local broker has its own address for all its listeners, whereas unrelated clusters can share
     * localhost.
     */
    private static boolean isOnBrokerAddress(String server, WorkerEnvironment.Connection own) {
        String host = Utils.getHost(server);
        return host != null && !Set.of("localhost", "127.0.0.1", "::1").contains(host)
                && own.bootstrapServers().stream().map(Utils::getHost).anyMatch(host::equals);
    }

    /** Without KIP-158's settings, a source task waits forever for a topic that the brokers do not create. */
    private void enableTopicCreation(Translation config) {
        if (config.keysUnder("topic.creation.").isEmpty() && !worker.brokersCreateTopics()) {
            String notice =
                    "Added topic.creation.default.partitions=-1 and "
                            + "topic.creation.default.replication.factor=-1, "
                            + "so that missing topics are created without auto.create.topics.enable.";
            config.set("topic.creation.default.partitions", "-1", notice);
            config.set("topic.creation.default.replication.factor", "-1", notice);
        }
    }
}
