package io.riparium.sql.runtime.query;

import java.time.Duration;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides which Kafka Streams applications have ended for good. Pure.
 *
 * @param prefix the service's prefix
 * @param terminated the application IDs of terminated persistent queries
 */
record OrphanPolicy(String prefix, String serverId, Set<String> terminated, long nowMs) {
    /**
     * A push query of another server may have no group members because it is still starting or reconnecting.
     */
    static final long GRACE_MS = Duration.ofMinutes(10).toMillis();
    private static final Pattern PUSH_QUERY_ID = Pattern.compile("transient_([0-9A-F]{8})_(\\d{1,18})");
    /** A query ID ends with its number, and Kafka Streams appends a name and one of these suffixes. */
    private static final Pattern INTERNAL_TOPIC =
            Pattern.compile("(.+_\\d+)-.+-(changelog|repartition|topic)");

    static String pushQueryId(String serverId, long startMs) {
        return "transient_" + serverId + "_" + startMs;
    }

    /** Returns the application ID in the name of an internal topic, or an empty string. */
    static String applicationOf(String topic) {
        Matcher matcher = INTERNAL_TOPIC.matcher(topic);
        return matcher.matches() ? matcher.group(1) : "";
    }

    /** Takes an application that does not run on this server. */
    boolean isOrphan(String applicationId, boolean hasMembers) {
        if (!applicationId.startsWith(prefix)) {
            return false;
        }
        Matcher push = PUSH_QUERY_ID.matcher(applicationId.substring(prefix.length()));
        if (!push.matches()) {
            return terminated.contains(applicationId);
        }
        return push.group(1).equals(serverId)
                || !hasMembers && nowMs - Long.parseLong(push.group(2)) > GRACE_MS;
    }
}
