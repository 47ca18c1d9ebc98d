// riparium_screenshots FOLDER: takes the pictures of the user guide. The window runs without a display, on
// real clusters with load generators. tests/screenshots --docs builds and runs it.

#include "api/commands/fault_commands.h"
#include "api/commands/load_generator_commands.h"
#include "api/commands/security_commands.h"
#include "api/commands/topic_commands.h"
#include "app/sessions.h"
#include "support/offscreen.h"
#include "ui/cluster/planner/planned_changes.h"
#include "ui/cluster/planner/planning_actions.h"
#include "ui/core/style/language.h"
#include "ui/core/style/theme.h"
#include "ui/shell/main_window.h"
#include "ui/shell/standard_panes.h"
#include "ui/topics/records/fields/topic_overview.h"

#include <QAbstractButton>
#include <QApplication>
#include <QDir>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSettings>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <algorithm>
#include <stdexcept>

using namespace Qt::StringLiterals;

namespace {

constexpr int timeout_ms = 180'000;
constexpr std::int64_t orders_per_second = 400;

void waitUntil(const std::string& what, const std::function<bool()>& condition) {
    if (!QTest::qWaitFor(condition, timeout_ms)) throw std::runtime_error("Timed out waiting for " + what);
}

/// Reduces the picture to 256 colors, which makes its file less than half as large. Colors that fill areas
/// are kept exactly. The others come from anti-aliasing, and are kept only if no similar one is.
QImage withPalette(const QImage& picture) {
    QHash<QRgb, int> pixels;
    for (int y = 0; y < picture.height(); ++y)
        for (int x = 0; x < picture.width(); ++x) ++pixels[picture.pixel(x, y)];

    QList<QRgb> colors = pixels.keys();
    std::sort(colors.begin(), colors.end(),
              [&](QRgb a, QRgb b) { return pixels.value(a) > pixels.value(b); });

    QList<QRgb> palette;
    for (const QRgb color : std::as_const(colors)) {
        const auto isSimilar = [color](QRgb other) {
            return qAbs(qRed(color) - qRed(other)) + qAbs(qGreen(color) - qGreen(other)) +
                       qAbs(qBlue(color) - qBlue(other)) <
                   20;
        };
        if (pixels.value(color) > 500 || std::ranges::none_of(palette, isSimilar)) palette << color;
        if (palette.size() == 256) break;
    }

    return picture.convertToFormat(QImage::Format_Indexed8, palette);
}

class Screenshots {
public:
    Screenshots(ui::MainWindow& window, ui::ClusterContext& cluster, const QString& folder)
        : window_(window), cluster_(cluster), folder_(folder) {}

    void takeOfPlaintextCluster() {
        waitUntil("the cluster to start", [this] { return cluster_.isRunning(); });
        startService("orders", 6, "order-service", orders_per_second, "billing", 3);
        startService("payments", 3, "checkout", 150, "fraud-detection", 1);
        cluster_.go(u"home"_s);
        produceFor(40);
        save(u"overview.png"_s);

        cluster_.go(u"topic"_s, {u"orders"_s, u"records"_s});
        selectFirstRow();
        save(u"records.png"_s);

        auto* overview = window_.findChild<ui::TopicOverview*>();
        overview->setState({"$.ship_to.country",
                            {.by = {"$.ship_to.country", "minute"},
                             .measures = {{profile::Measure::Kind::sum, "$.total"}}}});
        window_.findChild<QPushButton*>(u"showSummary"_s)->click();
        produceFor(2);
        save(u"fields.png"_s);
        overview->setState({});

        cluster_.go(u"topic"_s, {u"payments"_s, u"beside"_s});
        cluster_.go(u"topic"_s, {u"orders"_s, u"produce"_s});
        produceFor(1);
        for (QPlainTextEdit* editor : window_.findChildren<QPlainTextEdit*>(u"produceValue"_s))
            editor->insertPlainText(u"{\n  \"order_id\": {{sequence}},\n  \"total\": 230.00\n}"_s);
        save(u"workspace.png"_s);

        cluster_.go(u"home"_s);
        execute(api::CutAz{"b"});
        produceFor(14);
        save(u"az-outage.png"_s);

        execute(api::HealAz{"b"});
        produceFor(10);
        QSettings().setValue("dashboards/span"_L1, 60); // Seconds, so that the outage is easy to see.
        cluster_.go(u"dashboards"_s);
        produceFor(15);
        save(u"dashboards.png"_s);

        takePlan();
    }

    void takeOfSecuredCluster() {
        waitUntil("the cluster to start", [this] { return cluster_.isRunning(); });
        startService("orders", 6, "order-service", orders_per_second, "billing", 1);

        const api::Acl readsTopic{.resource = {api::ResourceKind::topic, "orders"},
                                  .principal = "User:alice"};
        const api::Acl readsAsGroup{.resource = {api::ResourceKind::group, "alice"},
                                    .principal = "User:alice"};
        execute(api::SetUser{.name = "alice", .password = "only-for-this-picture"});
        execute(api::AddAcls{{readsTopic, readsAsGroup}});

        cluster_.go(u"security"_s);
        produceFor(3);
        save(u"access.png"_s);
    }

private:
    void takePlan() {
        ui::PlannedChanges& changes = ui::PlannedChanges::of(cluster_.bridge());
        cluster_.go(u"home"_s);
        ui::planChange(cluster_, api::change::AddBrokers{{"a", "b", "c"}}, &window_);
        ui::planChange(cluster_, api::change::Balance{}, &window_);
        waitUntil("the plan", [&] { return changes.previewer().isCurrent(); });

        save(u"plan.png"_s);
        changes.discard();
    }

    void execute(api::Command command) {
        std::optional<api::ResponseBody> response;
        QObject context;
        cluster_.bridge().submit(std::move(command), &context,
                                 [&](const api::ResponseBody& body) { response = body; });
        waitUntil("a response", [&] { return response.has_value(); });
        if (response->get_if<api::Failed>()) throw std::runtime_error("The cluster rejected a command");
    }

    void startService(const std::string& topic, int partitions, const std::string& producer,
                      std::int64_t rate, const std::string& group, int members) {
        execute(api::CreateTopics{{api::NewTopic{.name = topic, .partitions = partitions}}});
        execute(api::StartLoadGenerators{producer, api::ProducerPlan{.topic = topic, .rate = rate}, 1});
        execute(
            api::StartLoadGenerators{group, api::ConsumerPlan{.group = group, .topics = {topic}}, members});
    }

    std::int64_t orders() const {
        const auto& topics = cluster_.bridge().topics();
        const auto found = topics.find({"orders"});
        return found == topics.end() ? 0 : found->second.records;
    }

    /// Waits until the producer has written this many seconds' worth of orders, which fills the charts.
    void produceFor(int seconds) {
        const std::int64_t target = orders() + seconds * orders_per_second;
        waitUntil("the producer", [&] { return orders() >= target; });
    }

    void selectFirstRow() {
        waitUntil("a table with rows", [this] {
            for (auto* view : window_.centralWidget()->findChildren<QTableView*>()) {
                if (!view->isVisible() || view->model()->rowCount() == 0) continue;
                view->setCurrentIndex(view->model()->index(0, 0));
                return true;
            }
            return false;
        });
    }

    void save(const QString& name) {
        produceFor(1); // Lets the window lay itself out again.
        const QString path = folder_.filePath(name);
        const QImage picture = window_.grab().toImage().convertToFormat(QImage::Format_ARGB32);
        // For PNG, quality 0 selects the strongest compression.
        if (!withPalette(picture).save(path, "PNG", 0))
            throw std::runtime_error("Cannot write " + path.toStdString());
        qInfo("Wrote %s", qPrintable(path));
    }

    ui::MainWindow& window_;
    ui::ClusterContext& cluster_;
    QDir folder_;
};

void takeScreenshots(const QDir& home, const QString& folder) {
    const ui::SessionFactory sessions = app::engineSessions();
    ui::PaneRegistry registry;
    ui::addStandardPanes(registry);
    ui::MainWindow window(sessions, std::move(registry));
    window.resize(1280, 800);
    window.show();

    const auto start = [&](const api::ClusterLayout& layout) -> ui::ClusterContext& {
        const QString document = home.filePath(QString::fromStdString(layout.name + ".riparium"));
        if (!sessions.save(document, layout)) throw std::runtime_error("Cannot write the cluster document");

        ui::ClusterContext* cluster = window.openDocument(document, true);
        if (!cluster) throw std::runtime_error("Cannot open the cluster document");
        return *cluster;
    };

    api::ClusterLayout shop = *api::preset("ha");
    shop.name = "shop";
    Screenshots(window, start(shop), folder).takeOfPlaintextCluster();

    api::ClusterLayout secured = *api::preset("ha");
    secured.name = "secure-shop";
    secured.listeners = {.plaintext = false, .scram = true, .in_cluster_tls = true};
    secured.broker_config["allow.everyone.if.no.acl.found"] = "false";
    Screenshots(window, start(secured), folder).takeOfSecuredCluster();
}

} // namespace

int main(int argc, char** argv) {
    if (argc != 2) {
        qWarning("Usage: riparium_screenshots FOLDER");
        return 2;
    }

    // Do not modify the user's settings or cluster list.
    const QTemporaryDir home;
    for (const char* variable : {"XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME"})
        qputenv(variable, home.path().toLocal8Bit());

    support::useOffscreen({1920, 1080});
    QApplication app(argc, argv);
    QApplication::setOrganizationName(u"Riparium"_s);
    QApplication::setApplicationName(u"Riparium"_s);

    ui::style::applyLanguage(QLocale(u"en_US"_s));
    ui::style::Theme::instance().start(app);
    ui::style::Theme::instance().setMode(ui::style::Theme::Mode::light);

    try {
        takeScreenshots(QDir(home.path()), QApplication::arguments().at(1));
    } catch (const std::runtime_error& error) {
        qWarning("%s.", error.what());
        return 1;
    }
    return 0;
}
