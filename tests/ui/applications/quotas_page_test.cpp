// The Quotas page: limits and throttled clients.

#include "ui/context.h"

#include "api/commands/change_commands.h"
#include "support/test_program.h"
#include "ui/applications/quotas/quota_dialog.h"
#include "ui/applications/quotas/quota_text.h"
#include "ui/applications/quotas/quotas_page.h"
#include "ui/core/widgets/banner.h"
#include "ui/core/widgets/data_table.h"
#include "ui/core/widgets/empty_state.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>

using namespace Qt::StringLiterals;

namespace {

const api::ClientQuotaEntity billing{{"client-id", "billing"}};

struct QuotasPageFixture : rig::Context {
    ui::QuotasPage page{*cluster};
    QuotasPageFixture() { page.show(); }
    void respondWith(std::vector<api::Quota> quotas) {
        answer(sent<api::DescribeQuotas>().back().first, api::QuotasResponse{std::move(quotas)});
    }
    const ui::DataTable* table(const QString& name) const {
        for (const auto* it : page.findChildren<ui::DataTable*>())
            if (it->accessibleName() == name) return it;
        return nullptr;
    }
    QString cell(int column) const { return table(u"Quotas"_s)->model()->index(0, column).data().toString(); }
};

QLineEdit* field(const QWidget& dialog, const QString& name) {
    for (auto* it : dialog.findChildren<QLineEdit*>())
        if (it->accessibleName() == name) return it;
    return nullptr;
}

} // namespace

class QuotasPageTest : public QObject {
    Q_OBJECT
private slots:
    void limits_show_units_and_entity_descriptions() {
        QuotasPageFixture rig;
        rig.respondWith({{billing, {{"producer_byte_rate", 1.5e6}, {"request_percentage", 50}}}});
        QCOMPARE(rig.cell(0), u"client billing"_s);
        QCOMPARE(rig.cell(1), u"1.5 MB/s"_s);
        QCOMPARE(rig.cell(2), u"—"_s);
        QCOMPARE(rig.cell(3), u"50 %"_s);

        QCOMPARE(ui::quotaEntityText({{"user", "anna"}, {"client-id", std::nullopt}}),
                 u"user anna, default client ID"_s);
        for (const char* key : ui::quotaKeys)
            QCOMPARE(ui::parseQuota(key, ui::quotaText(key, 2000)), std::optional(2000.0));
        QVERIFY(!ui::parseQuota("producer_byte_rate", u"much"_s));
        QVERIFY(!ui::parseQuota("request_percentage", u"0"_s));
    }
    void the_page_is_empty_without_quotas() {
        QuotasPageFixture rig;
        rig.respondWith({});
        const auto* empty = &rig.page.findChild<ui::TableCard*>(u"quotas"_s)->empty();
        QVERIFY(empty->isVisible());
        QVERIFY(!rig::button(rig.page, u"Remove"_s)->isVisible());
    }
    void a_quota_is_set_for_the_entered_entity() {
        rig::Context context;
        QWidget& dialog = *ui::editQuota(*context.cluster, {}, nullptr);
        auto* save = rig::button(dialog, u"Save"_s);
        QVERIFY(!save->isEnabled());

        field(dialog, u"Name"_s)->setText(u"billing"_s);
        field(dialog, u"Produce"_s)->setText(u"a lot"_s);
        QVERIFY(!save->isEnabled());

        field(dialog, u"Produce"_s)->setText(u"10 MB/s"_s);
        QVERIFY(!field(dialog, u"Connections"_s)->isVisible());

        save->click();
        const auto sent = context.sent<api::AlterQuota>();
        QCOMPARE(sent.size(), std::size_t{1});
        QCOMPARE(sent[0].second.owner, billing);
        QCOMPARE(sent[0].second.changes.size(), std::size_t{1});
        QCOMPARE(sent[0].second.changes.at("producer_byte_rate"), std::optional(10e6));

        context.answer(sent[0].first, api::Failed{kafka::ErrorCode::invalid_request, "Not so."});
        QVERIFY(dialog.isVisible());
        bool hasLabel = false;
        for (const QLabel* label : dialog.findChildren<QLabel*>())
            hasLabel = hasLabel || label->text().contains(u"Not so"_s);
        QVERIFY(hasLabel);

        dialog.findChild<QComboBox*>()->setCurrentIndex(3);
        field(dialog, u"Name"_s)->clear();
        field(dialog, u"Connections"_s)->setText(u"5"_s);
        save->click();
        QCOMPARE(context.sent<api::AlterQuota>()[1].second.owner,
                 (api::ClientQuotaEntity{{"ip", std::nullopt}}));

        context.answer(context.sent<api::AlterQuota>()[1].first, api::Done{});
        QVERIFY(!dialog.isVisible());
    }
    void editing_a_quota_sends_only_the_changes() {
        rig::Context context;
        QWidget& dialog = *ui::editQuota(
            *context.cluster, {billing, {{"producer_byte_rate", 1e6}, {"consumer_byte_rate", 2e6}}}, nullptr);

        field(dialog, u"Produce"_s)->clear();
        rig::button(dialog, u"Save"_s)->click();

        const auto sent = context.sent<api::AlterQuota>();
        QCOMPARE(sent.size(), std::size_t{1});
        QCOMPARE(sent[0].second.changes.size(), std::size_t{1});
        QVERIFY(!sent[0].second.changes.at("producer_byte_rate").has_value());
    }
    void undo_restores_a_removed_quota() {
        QuotasPageFixture rig;
        rig.respondWith({{billing, {{"producer_byte_rate", 1e6}}}});

        auto* table = const_cast<ui::DataTable*>(rig.table(u"Quotas"_s));
        table->setCurrentIndex(table->model()->index(0, 0));
        rig::button(rig.page, u"Remove"_s)->click();
        auto sent = rig.sent<api::AlterQuota>();
        QCOMPARE(sent.size(), std::size_t{1});
        QVERIFY(!sent[0].second.changes.at("producer_byte_rate").has_value());

        rig.session->next.cluster = rig.cluster->bridge().cluster();
        rig.session->next.cluster->last_change_id = 7;
        rig.answer(sent[0].first, api::Done{});
        QVERIFY(rig.page.findChild<ui::Banner*>()->isVisible());

        rig::button(rig.page, u"Undo"_s)->click();
        const auto [request, undo] = rig.sent<api::PlanUndo>().at(0);
        QCOMPARE(undo.id, 7);

        rig.answer(request,
                   api::UndoPlan{{.id = 7}, api::AlterQuota{billing, {{"producer_byte_rate", 1e6}}}});
        rig::button(rig.page, u"Undo the change"_s)->click();
        sent = rig.sent<api::AlterQuota>();
        QCOMPARE(sent.size(), std::size_t{2});
        QCOMPARE(sent[1].second.owner, billing);
        QCOMPARE(sent[1].second.changes.at("producer_byte_rate"), std::optional(1e6));
    }
    void a_throttled_client_is_shown_with_the_broker_and_the_limit() {
        QuotasPageFixture rig;
        const QString name = u"Throttled clients"_s;
        QVERIFY(rig.table(name)->isHidden());

        api::BrokerRow row;
        row.id = 2;
        row.clients.resize(2);
        row.clients[0].client_id = "billing";
        row.clients[0].throttle_ms = 1200;
        row.clients[0].throttled_by = "producer_byte_rate";
        rig.session->next.brokers = {row};
        rig.drain();

        const auto* model = rig.table(name)->model();
        QCOMPARE(model->rowCount(), 1);
        QCOMPARE(model->index(0, 0).data().toString(), u"billing"_s);
        QCOMPARE(model->index(0, 1).data().toString(), u"2"_s);
        QCOMPARE(model->index(0, 2).data().toString(), u"Produce"_s);
    }
};

RIPARIUM_TEST(QuotasPageTest)
#include "quotas_page_test.moc"
