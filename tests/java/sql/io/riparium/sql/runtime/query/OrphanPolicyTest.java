package io.riparium.sql.runtime.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrphanPolicyTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            p_query_CTAS_A_1-store-changelog,               false, true
            p_query_CTAS_A_1-join-subscription-topic,       true,  true
            p_query_CTAS_A_11-store-changelog,              false, false
            p_query_CTAS_A_1-B_2-store-changelog,           false, false
            p__command_topic,                               false, false
            p_transient_AAAAAAAA_999999-group-repartition,  true,  true
            p_transient_BBBBBBBB_999999-group-repartition,  false, false
            p_transient_BBBBBBBB_1-group-repartition,       true,  false
            p_transient_BBBBBBBB_1-group-repartition,       false, true
            p_other_transient_AAAAAAAA_1-group-repartition, false, false
            """)
    void selectsOnlyTheTopicsOfEndedQueries(String topic, boolean hasMembers, boolean expected) {
        OrphanPolicy policy = new OrphanPolicy("p_", "AAAAAAAA", Set.of("p_query_CTAS_A_1"), 1_000_000);
        assertEquals(expected, policy.isOrphan(OrphanPolicy.applicationOf(topic), hasMembers));
    }
}
