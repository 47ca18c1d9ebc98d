package io.riparium.connect.extension;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What translation needs to know about the worker and its cluster. Any thread. */
interface WorkerEnvironment {
    /** An installed class. Its major version is 0 if it states none. */
    record PluginInfo(String className, int majorVersion, boolean isSource) {}

    /**
     * How the worker reaches its cluster.
     *
     * @param securityReferences its security settings as references to a config provider, which contain no
     * secret
     */
    record Connection(List<String> bootstrapServers, boolean isSecured,
            Map<String, String> securityReferences) {}

    Optional<PluginInfo> plugin(String classOrAlias);

    Connection connection();

    /** See {@link StrictMode}. */
    default boolean isStrict() {
        return false;
    }

    /** Returns true only if auto.create.topics.enable is known to be on. It may block for a few seconds. */
    boolean brokersCreateTopics();
}
