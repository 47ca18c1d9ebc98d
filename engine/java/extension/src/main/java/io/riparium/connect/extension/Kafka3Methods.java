package io.riparium.connect.extension;

import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.CtNewMethod;
import javassist.NotFoundException;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.connect.source.TransactionContext;

/**
 * Restores the methods that Kafka 4.0 removed and that Debezium 1.x and 2.x need. MSK Connect still has them.
 * Without them, such a plugin cannot read its schema history after a restart, and never learns which records
 * were written. Javassist is one of Connect's own libraries.
 */
final class Kafka3Methods {
    private Kafka3Methods() {}

    /**
     * Call it before these classes are loaded. The argument of toClass() is any other class of the same
     * package.
     */
    static void restore() throws NotFoundException, CannotCompileException {
        ClassPool pool = new ClassPool(true);
        CtClass consumer = pool.get("org.apache.kafka.clients.consumer.KafkaConsumer");
        add(consumer, "public org.apache.kafka.clients.consumer.ConsumerRecords poll(long ms) "
                + "{ return poll(java.time.Duration.ofMillis(ms)); }");
        consumer.toClass(OffsetAndTimestamp.class);

        CtClass topics = pool.get("org.apache.kafka.clients.admin.DescribeTopicsResult");
        add(topics, "public java.util.Map values() { return topicNameValues(); }");
        topics.toClass(TopicListing.class);

        CtClass task = pool.get("org.apache.kafka.connect.source.SourceTask");
        var withMetadata = task.getDeclaredMethod("commitRecord");
        add(task, "public void commitRecord(org.apache.kafka.connect.source.SourceRecord record) {}");
        withMetadata.setBody("commitRecord($1);");
        task.toClass(TransactionContext.class);
    }

    private static void add(CtClass type, String source) throws CannotCompileException {
        type.addMethod(CtNewMethod.make(source, type));
    }
}
