package io.riparium.connect.converters;

import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.errors.DataException;

/** Names the subject under which a record's schema is registered. */
enum SubjectStrategy {
    TOPIC, RECORD, TOPIC_RECORD;

    static SubjectStrategy parse(String key, String className) {
        return switch (String.valueOf(className).replaceFirst(".*\\.", "")) {
            case "TopicNameStrategy" -> TOPIC;
            case "RecordNameStrategy" -> RECORD;
            case "TopicRecordNameStrategy" -> TOPIC_RECORD;
            default -> throw new ConfigException(key, className,
                    "Use TopicNameStrategy, RecordNameStrategy or TopicRecordNameStrategy.");
        };
    }

    String subject(String topic, boolean isKey, String recordName) {
        if (this == TOPIC) {
            return topic + (isKey ? "-key" : "-value");
        }
        if (recordName == null) {
            throw new DataException(
                    "The subject name strategy needs a struct with a name. Set one with the "
                            + "SetSchemaMetadata transform.");
        }
        return this == RECORD ? recordName : topic + "-" + recordName;
    }
}
