// riparium_reference [--pictures FOLDER [PREFIX ...] | --benchmark]: see tests/reference/run.

#include "metrics/histogram.h"
#include "support/accessibility.h"
#include "support/gallery.h"
#include "support/offscreen.h"
#include "support/painted_text.h"
#include "support/reference_window.h"
#include "support/scenes.h"
#include "ui/core/style/language.h"
#include "ui/shell/window_inspector.h"

#include <QAbstractButton>
#include <QDialog>
#include <QDir>
#include <QElapsedTimer>
#include <QRegularExpression>
#include <QTabBar>
#include <QTableView>
#include <ctime>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Runs the event loop for a time, in which the window polls and the cluster produces.
void observeFor(std::chrono::milliseconds time) {
    QEventLoop loop;
    QTimer::singleShot(time, &loop, &QEventLoop::quit);
    loop.exec();
}

/// Every central page, with the busiest topic and the lagging group where it needs one.
std::vector<ui::Location> pagesOf(support::ReferenceWindow& reference) {
    const std::map<QString, QStringList> paths{{u"topic"_s, {u"commerce.orders.order-placed.v2"_s}},
                                               {u"group"_s, {u"warehouse-picking-scheduler"_s}}};

    std::vector<ui::Location> pages;
    for (const ui::PaneArea area : {ui::PaneArea::page, ui::PaneArea::child_page}) {
        for (const ui::PaneInfo* pane : reference.window().registry().panes(area)) {
            if (!pane->perApplication || area == ui::PaneArea::page) {
                pages.push_back({reference.cluster().key(), pane->id,
                                 paths.contains(pane->id) ? paths.at(pane->id) : QStringList()});
            }
        }
    }
    return pages;
}

/// Visits every page and tab, and every dialog that an action or a button with an ellipsis opens.
class Pictures {
public:
    Pictures(support::ReferenceWindow& reference, const QString& folder, QStringList prefixes)
        : reference_(reference), window_(reference.window()), folder_(folder),
          prefixes_(std::move(prefixes)) {
        folder_.mkpath(u"."_s);
    }

    /// Returns the number of texts that cannot be read and of controls that are not accessible.
    int takeAll() {
        window_.inspector().dismiss();
        for (const ui::Location& page : pagesOf(reference_)) {
            if (!isWanted(page.page)) continue;
            window_.navigator().go(page);
            visit(page.page);
        }

        reference_.cluster().go(u"home"_s);
        for (const ui::PaneInfo* tab : window_.registry().panes(ui::PaneArea::inspector)) {
            if (!isWanted(u"panel-"_s + tab->id)) continue;
            ui::showInInspector(&window_, tab->id);
            save(u"panel-"_s + tab->id);
        }

        window_.inspector().dismiss();
        for (const ui::ActionInfo& action : window_.registry().actions()) {
            const QString name = u"action-"_s + action.id;
            if (!isWanted(name) || !action.title.endsWith(u'…') || !action.appliesTo(&reference_.cluster()) ||
                (action.disabledReason && !action.disabledReason(&reference_.cluster()).isEmpty()))
                continue;

            action.run(&reference_.cluster(), &window_);
            saveDialog(name);
        }

        return defects_;
    }

private:
    bool isWanted(const QString& name) const {
        return prefixes_.isEmpty() ||
               std::ranges::any_of(prefixes_, [&](const QString& prefix) { return name.startsWith(prefix); });
    }

    static QString slug(const QString& text) {
        static const QRegularExpression other(u"[^a-z]+"_s);
        return text.toLower().remove(u'&').split(other, Qt::SkipEmptyParts).join(u'-');
    }

    template <class Widget>
    QList<QPointer<Widget>> visibleInPage() {
        QList<QPointer<Widget>> found;
        for (ui::Page* page : window_.pageArea()->findChildren<ui::Page*>()) {
            for (Widget* widget : page->findChildren<Widget*>())
                if (widget->isVisible() && !found.contains(widget)) found << widget;
        }
        return found;
    }

    void visit(const QString& name) {
        observeFor(1200ms);
        const auto tables = visibleInPage<QTableView>();
        if (!tables.isEmpty() && !tables.first()->currentIndex().isValid())
            tables.first()->setCurrentIndex(tables.first()->model()->index(0, 0));

        const auto before = visitedTabs_.size();
        for (const auto& tabs : visibleInPage<QTabBar>()) {
            if (!tabs || !tabs->isVisible() || !visitedTabs_.insert(tabs).second) continue;
            for (int tab = 0; tabs && tab < tabs->count(); ++tab) {
                if (!tabs->isTabVisible(tab) || !tabs->isTabEnabled(tab)) continue;
                tabs->setCurrentIndex(tab);
                visit(name + u'-' + slug(tabs->tabText(tab)));
            }
        }

        if (visitedTabs_.size() > before) return;

        for (const auto& button : visibleInPage<QAbstractButton>())
            if (button && button->text() == "Analyze"_L1) button->click();
        save(name);

        for (const auto& button : visibleInPage<QAbstractButton>()) {
            if (!button || !button->isVisible() || !button->isEnabled() || !button->text().endsWith(u'…'))
                continue;

            const QString dialog = name + u'-' + slug(button->text());
            button->click();
            saveDialog(dialog);
        }
    }

    void saveDialog(const QString& name) {
        observeFor(200ms);
        QWidget* dialog = support::dialogOver(window_);
        if (dialog && !dialog->inherits("QFileDialog") && dialogTitles_.insert(dialog->windowTitle()).second)
            save(name);
        while ((dialog = support::dialogOver(window_))) static_cast<QDialog*>(dialog)->reject();
        while (QWidget* popup = QApplication::activePopupWidget()) popup->close();
    }

    void save(const QString& name) {
        observeFor(400ms);
        for (const QSize size : {QSize(1440, 900), QSize(1100, 700)}) {
            window_.resize(size);
            observeFor(150ms);
            const QString file = u"%1_%2.png"_s.arg(name).arg(size.width());
            support::pictureOf(window_).save(folder_.filePath(file), "PNG", 85);
        }

        QWidget* dialog = support::dialogOver(window_);
        QWidget& front = dialog ? *dialog : window_;
        for (const QString& defect : support::unreadableTexts(front) + support::inaccessibleControls(front)) {
            qInfo("%s: %s", qPrintable(name), qPrintable(defect));
            ++defects_;
        }
    }

    support::ReferenceWindow& reference_;
    ui::MainWindow& window_;
    QDir folder_;
    QStringList prefixes_;
    std::set<const QTabBar*> visitedTabs_;
    std::set<QString> dialogTitles_;
    int defects_ = 0;
};

double threadCpuSeconds() {
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) / 1e9;
}

/// Prints the time to open each page, the event-loop gap, and the UI thread's share of a core.
void benchmark(support::ReferenceWindow& reference) {
    ui::MainWindow& window = reference.window();
    observeFor(30s); // The JVMs compile at first.

    metrics::Histogram gapsMs;
    for (const ui::Location& page : pagesOf(reference)) {
        QElapsedTimer clock;
        clock.start();

        window.navigator().go(page);
        QCoreApplication::sendPostedEvents();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::UpdateRequest); // Paints what has changed.
        const qint64 openMs = clock.restart();

        QTimer beat;
        beat.setTimerType(Qt::PreciseTimer);
        QObject::connect(&beat, &QTimer::timeout, &beat,
                         [&] { gapsMs.add(std::max<qint64>(0, clock.restart() - beat.interval())); });
        beat.start(5ms);
        observeFor(3s);

        qInfo("%-14s opens in %3lld ms", qPrintable(page.page), openMs);
    }
    qInfo("Event-loop gap: p99 %.0f ms, worst %.0f ms", gapsMs.percentile(0.99), gapsMs.percentile(1));

    reference.cluster().go(u"home"_s);
    for (const char* command : {"resume", "pause"}) {
        reference.commandClients(command);
        observeFor(15s);

        const double before = threadCpuSeconds();
        observeFor(20s);
        qInfo("UI thread on Overview after '%s' of the clients: %.1f %% of a core", command,
              (threadCpuSeconds() - before) / 20 * 100);
    }
}

} // namespace

int main(int argc, char** argv) try {
    if (argc > 1) support::useOffscreen({1920, 1080});
    QApplication app(argc, argv);

    const QStringList args = QApplication::arguments();
    const bool takesPictures = args.value(1) == "--pictures"_L1 && args.size() > 2;
    if (args.size() > 1 && !takesPictures && args.at(1) != "--benchmark"_L1)
        throw std::runtime_error("Usage: riparium_reference [--pictures FOLDER [PREFIX ...] | --benchmark]");

    ui::style::applyLanguage(QLocale(u"en_US"_s));
    support::ReferenceWindow reference;
    qInfo("The reference cluster runs in %s", qPrintable(reference.cluster().dataDir()));

    if (args.size() == 1) return QApplication::exec();
    if (!takesPictures) {
        benchmark(reference);
        return 0;
    }

    int defects = 0;
    using Mode = ui::style::Theme::Mode;
    for (const Mode mode : {Mode::light, Mode::dark}) {
        ui::style::Theme::instance().setMode(mode);
        const QString folder = args.at(2) + (mode == Mode::dark ? u"/dark"_s : u"/light"_s);
        defects += Pictures(reference, folder, args.mid(3)).takeAll();
    }

    return defects == 0 ? 0 : 1;
} catch (const std::runtime_error& error) {
    qWarning("%s", error.what());
    return 1;
}
