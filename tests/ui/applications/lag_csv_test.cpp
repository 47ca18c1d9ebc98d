#include "ui/applications/groups/lag_csv.h"

#include "support/test_program.h"

class LagCsvTest : public QObject {
    Q_OBJECT

private slots:
    void the_csv_has_a_line_per_partition_and_leaves_unknown_values_empty() {
        api::RowStore rows;
        api::PartitionRow& partition = rows.partitions[{"orders", 0}];
        partition.key = {"orders", 0};
        partition.leader = 1;
        partition.high_watermark = 12'000;
        const api::Group group{
            .id = "a,b", .state = "Empty", .offsets = {{"orders", 0, 500}, {"orders", 1, 7}}};

        QCOMPARE(ui::consumerLagCsv(rows, {group}),
                 QByteArray("group,state,topic,partition,committed_offset,end_offset,lag\r\n"
                            "\"a,b\",Empty,orders,0,500,12000,11500\r\n"
                            "\"a,b\",Empty,orders,1,7,,\r\n"));
    }
};

RIPARIUM_TEST(LagCsvTest)
#include "lag_csv_test.moc"
