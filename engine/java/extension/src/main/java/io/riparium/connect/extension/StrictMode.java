package io.riparium.connect.extension;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * In strict mode a worker repairs nothing, and only says what it would have repaired. Any thread. Source:
 * decision 0127.
 */
final class StrictMode {
    /** A notice must fit into a response header. */
    private static final int MAX_REPAIRS = 8;

    private StrictMode() {}

    static boolean isOn(Map<String, ?> workerProperties) {
        return "true".equals(workerProperties.get("riparium.strict"));
    }

    /**
     * Returns the original configuration, with one notice if it would work differently without strict mode.
     */
    static Translation withhold(Map<String, String> original, List<String> notices) {
        List<String> repairs = new ArrayList<>(notices);
        if (original.values().stream().anyMatch(StrictMode::needsRiparium)) {
            repairs.add(0, "Riparium's own plugins and config provider are loaded.");
        }

        Translation unchanged = new Translation(original);
        if (!repairs.isEmpty()) {
            unchanged.addNotice("Strict mode is on, so these repairs were not made: ["
                    + String.join(" ", repairs.subList(0, Math.min(repairs.size(), MAX_REPAIRS))) + "]");
        }
        return unchanged;
    }

    private static boolean needsRiparium(String value) {
        return value != null && (value.startsWith("io.riparium.")
                || value.contains("${" + WorkerConfigProvider.NAME + ":"));
    }
}
