#include "ui/features/trace/trace_panes.h"

#include "ui/core/panes/pane_registry.h"
#include "ui/features/trace/trace_view.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

class TracePage : public Page {
public:
    explicit TracePage(ClusterContext& cluster, QWidget* parent = nullptr)
        : Page(parent), view_(new TraceView(cluster, this)) {
        beginPage(this, {}, {})->addWidget(view_, 1);
        setFocusProxy(view_);
    }

    /// Coming back from a record keeps the result, and the topics that the user has chosen.
    void open(const QStringList& path) override {
        if (std::exchange(path_, path) != path) view_->setTopics(path);
    }
    bool find() override {
        view_->setFocus();
        return true;
    }

private:
    TraceView* view_;
    QStringList path_;
};

} // namespace

void addTracePanes(PaneRegistry& registry) {
    registry.add(PaneInfo{.id = u"trace"_s,
                          .title = TraceView::tr("Trace"),
                          .help = "trace.md#trace-a-record",
                          .order = 14,
                          .icon = u"flow"_s,
                          .create = makePage<TracePage>,
                          .section = PaneSection::topics,
                          .keywords = u"follow a record, traceparent, correlation ID"_s,
                          .needs = &api::Capabilities::consume});
}

} // namespace ui
