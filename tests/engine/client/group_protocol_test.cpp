// The group leader's partition assignment, compared with Kafka's RangeAssignor.
#include "kafka/client/group_protocol.h"
#include "support/test_program.h"

namespace {

using Members = std::vector<wire::JoinGroupResponse::JoinGroupResponseMember>;

Members members_of(const std::vector<std::pair<std::string, std::vector<std::string>>>& subscriptions) {
    Members members;
    for (const auto& [id, topics] : subscriptions) {
        auto& member = members.emplace_back();
        member.member_id = id;
        member.metadata = client::encode_subscription(topics);
    }
    return members;
}

/// Formats each member's assignment, such as "a: t0 t1".
QStringList format_assignment(const Members& members, const std::map<std::string, std::int32_t>& counts) {
    QStringList lines;
    for (const auto& entry : client::assign_ranges(members, counts)) {
        QString line = QString::fromStdString(entry.member_id) + ':';
        for (const auto& [topic, partition] : client::decode_assignment(entry.assignment))
            line += QStringLiteral(" %1%2").arg(QString::fromStdString(topic)).arg(partition);
        lines << line;
    }
    return lines;
}

} // namespace

class GroupProtocolTest : public QObject {
    Q_OBJECT
private slots:
    void each_subscriber_gets_a_contiguous_range_of_each_topic() {
        const Members members = members_of({{"b", {"t"}}, {"a", {"t", "u"}}, {"c", {"t"}}});
        QCOMPARE(format_assignment(members, {{"t", 5}, {"u", 2}}),
                 (QStringList{"a: t0 t1 u0 u1", "b: t2 t3", "c: t4"}));
    }
    void surplus_members_and_subscribers_of_missing_topics_get_nothing() {
        const Members members = members_of({{"a", {"t"}}, {"b", {"t"}}, {"c", {"gone"}}});
        QCOMPARE(format_assignment(members, {{"t", 1}}), (QStringList{"a: t0", "b:", "c:"}));
    }
    void a_malformed_subscription_is_treated_as_empty() {
        Members members = members_of({{"a", {"t"}}, {"b", {}}});
        members[1].metadata = {0, 1, 0xff};
        QCOMPARE(format_assignment(members, {{"t", 2}}), (QStringList{"a: t0 t1", "b:"}));
        VERIFY_EMPTY(client::decode_assignment({9}));
        QVERIFY(!client::decode_rack({0, 3}));
    }
};

RIPARIUM_TEST(GroupProtocolTest)
#include "group_protocol_test.moc"
