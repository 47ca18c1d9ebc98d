package io.riparium.connect.dynamodb;

import io.riparium.connect.common.Aws;
import io.riparium.connect.common.BaseSourceConnector;
import io.riparium.connect.common.Options;
import io.riparium.connect.common.Topics;

/** Copies the items of DynamoDB tables to topics, and then their changes from DynamoDB Streams. */
public final class DynamoDbSourceConnector extends BaseSourceConnector {
    static final Aws AWS = new Aws("aws.region", "dynamodb.service.endpoint");
    static final Options OPTIONS = new Options()
            .group("DynamoDB")
            .list("dynamodb.table.includelist", Options.REQUIRED, "Tables",
                    "The names of the tables to read.")
            .choice("dynamodb.table.sync.mode", "Sync mode",
                    "SNAPSHOT scans a table once. CDC reads its stream.",
                    "SNAPSHOT_CDC", "SNAPSHOT", "CDC")
            .text("topic.prefix", "", "Topic prefix", "Precedes the table's name in the topic's name.",
                    Topics::check)
            .advanced()
            .integer("dynamodb.snapshot.max.poll.records", 1000, 1, "Items per scan", "The limit of Scan.")
            .integer("dynamodb.cdc.max.poll.records", 1000, 1, "Changes per request",
                    "DynamoDB returns at most 1,000.")
            .integer("max.batch.size", 1000, 1, "Batch size", "The maximum number of records in one poll.")
            .millis("poll.linger.ms", 1000, 0, "Poll interval", "The delay when a stream has no changes.")
            .with(AWS::define);

    public DynamoDbSourceConnector() {
        super(OPTIONS, DynamoDbSourceTask.class);
    }
}
