// Building blocks shared by many pages. UI thread.
#pragma once

#include "ui/core/panes/cluster_context.h"
#include "ui/core/widgets/banner.h"
#include "ui/core/widgets/choice.h"

#include <QBoxLayout>
#include <QPushButton>

namespace ui {

/// Creates a header row: the title, the `left` widgets and the right-aligned `right`. The window hides the
/// title, whose object name is "pageTitle", while a tab above the page shows it.
QHBoxLayout* pageHeader(QWidget* page, const QString& title, std::initializer_list<QWidget*> left,
                        std::initializer_list<QWidget*> right);
/// Creates the page's layout with a pageHeader().
QVBoxLayout* beginPage(QWidget* page, const QString& title, std::initializer_list<QWidget*> left,
                       std::initializer_list<QWidget*> right);
/// Creates a row with the `left` widgets and the right-aligned `right` widgets.
QHBoxLayout* lineOf(std::initializer_list<QWidget*> left, std::initializer_list<QWidget*> right);
/// `name` is the object name, which tests use.
QPushButton* makeButton(const QString& text, const char* name, QWidget* page, std::function<void()> pressed);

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
