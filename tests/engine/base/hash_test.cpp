#include "base/hash.h"
#include "support/test_program.h"
#include "support/vectors.h"

namespace {

/// The test vector file escapes a zero byte as \\0.
std::string unescaped(std::string text) {
    for (std::size_t at = text.find("\\0"); at != std::string::npos; at = text.find("\\0")) {
        text.replace(at, 2, 1, '\0');
    }
    return text;
}

} // namespace

class HashTest : public QObject {
    Q_OBJECT
private slots:
    void keys_and_ids_map_to_the_same_partitions_as_in_apache_kafka() {
        int keys = 0;
        int ids = 0;

        for (const support::Columns& line : support::read_vectors("hashes.tsv.gz")) {
            const auto number = [&](std::size_t column) { return std::stoi(line.at(column)); };

            if (line[0] == "key") {
                ++keys;
                const auto key = support::from_hex(line[1]);
                QCOMPARE(base::murmur2(key), number(2));
                QCOMPARE(base::partition_of_key(key, 6), number(3));
                QCOMPARE(base::partition_of_key(key, 12), number(4));
            } else {
                QCOMPARE(line[0], std::string("id"));
                ++ids;
                const std::string id = unescaped(line[1]);
                QCOMPARE(base::java_string_hash(id), number(2));
                QCOMPARE(base::partition_of_id(id, 50), number(3));
                QCOMPARE(base::partition_of_id(id, 16), number(4));
            }
        }

        QCOMPARE_GT(keys, 0);
        QCOMPARE_GT(ids, 0);
    }
    void a_hash_of_int32_min_maps_to_partition_0() {
        QCOMPARE(base::java_string_hash("polygenelubricants"), std::numeric_limits<std::int32_t>::min());
        QCOMPARE(base::partition_of_id("polygenelubricants", 50), 0);
    }
    void invalid_utf8_hashes_as_replacement_characters() {
        QCOMPARE(base::java_string_hash("\xff"), base::java_string_hash("\xef\xbf\xbd"));
        QCOMPARE(base::java_string_hash("\xf0\x9f\x90"),
                 base::java_string_hash("\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd"));
    }
};

RIPARIUM_TEST(HashTest)
#include "hash_test.moc"
