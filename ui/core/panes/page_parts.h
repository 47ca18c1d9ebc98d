// The design system of pages: this header includes the shared widgets, and adds the parts that need a
// cluster. UI thread.
#pragma once

#include "ui/core/panes/cluster_context.h"
#include "ui/core/panes/poller.h"
#include "ui/core/panes/reasons.h"
#include "ui/core/style/format.h"
#include "ui/core/widgets/banner.h"
#include "ui/core/widgets/choice.h"
#include "ui/core/widgets/feature_switch.h"
#include "ui/core/widgets/headline.h"
#include "ui/core/widgets/inspector.h"
#include "ui/core/widgets/layouts.h"
#include "ui/core/widgets/menu_button.h"
#include "ui/core/widgets/table_card.h"

#include <QBoxLayout>
#include <QPushButton>

namespace ui {

/// Creates the page's layout with its one row of controls. The window shows the page's title.
QVBoxLayout* beginPage(QWidget* page, std::initializer_list<QWidget*> left,
                       std::initializer_list<QWidget*> right);
/// Creates a row with the `left` widgets and the right-aligned `right` widgets. A makeSummary() among the
/// former takes the free width.
QHBoxLayout* lineOf(std::initializer_list<QWidget*> left, std::initializer_list<QWidget*> right);
/// `name` is the object name, which tests use.
QPushButton* makeButton(const QString& text, const char* name, QWidget* page, std::function<void()> pressed);
QPushButton* makePrimaryButton(const QString& text, const char* name, QWidget* page,
                               std::function<void()> pressed);
QPushButton* makeLinkButton(const QString& text, const char* name, QWidget* page,
                            std::function<void()> pressed);
/// The heading of a page about one topic or group. It is selectable, and elides in the middle.
QLabel* makeItemTitle(QWidget* page);

/// Unless `reason` is empty, shows it, offers to start a stopped cluster, and returns true.
bool showUnavailable(EmptyState& empty, ClusterContext& cluster, const QString& icon, const QString& title,
                     const QString& reason);
/// Unless the last poll succeeded, shows "Loading…" or `failureTitle` with the error, and returns true.
bool showPending(EmptyState& empty, Poller& poller, const QString& failureTitle);

/// Combo box items, sorted by id or name. A non-empty `all` adds a first item that means "all".
Choice::Items brokerItems(const SessionBridge& bridge, const QString& all = {});
Choice::Items topicItems(const SessionBridge& bridge, const QString& all = {});
Choice::Items groupItems(const SessionBridge& bridge, const QString& all = {});

/// Submits the command. On failure the banner shows the error; otherwise it is hidden and `then` is called.
void submitOrShowError(ClusterContext& cluster, api::Command command, Banner* banner,
                       std::function<void()> then = {});
/// Prompts for a path, writes the file and reports any error. With `isPrivate`, only the owner may read the
/// file; use it for record contents.
void saveAs(QWidget* context, const QString& proposal, const QByteArray& content, bool isPrivate = false);

} // namespace ui
