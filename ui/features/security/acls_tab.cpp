#include "ui/features/security/acls_tab.h"

#include "analysis/text/denial_text.h"
#include "api/acl_text.h"
#include "ui/core/models/security_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/panes/dialogs.h"
#include "ui/core/panes/page_parts.h"
#include "ui/features/security/access_matrix.h"
#include "ui/features/security/access_test.h"
#include "ui/features/security/allow_dialog.h"
#include "ui/features/security/default_access_bar.h"
#include "ui/features/security/security_list.h"

#include <QButtonGroup>
#include <QFile>
#include <algorithm>
#include <utility>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

enum class AclColumn { principal, operation, resource, host };

struct AclRowKey {
    QString description; ///< Orders the ACLs of one principal.
    api::Acl acl;
    std::strong_ordering operator<=>(const AclRowKey&) const = default;
};

RowKey aclRowKey(const api::Acl& acl) {
    return RowKey::of(AclRowKey{translated(api::acl_sentence(acl)), acl});
}

} // namespace

AclsTab::AclsTab(ClusterContext& cluster, QWidget* parent)
    : QWidget(parent), cluster_(cluster), matrix_(new AccessMatrix(this)) {
    list_ = new SecurityList(
        cluster, {u"acls"_s, tr("ACLs"), &api::SecurityCapabilities::acls, {}},
        {{AclColumn::principal, tr("Principal")},
         {AclColumn::operation, tr("Operation")},
         {AclColumn::resource, tr("Resource")},
         {AclColumn::host, tr("Host")}},
        [] { return api::DescribeAcls{}; }, this);
    buildBar();
    buildMatrix();

    accessTest_ = new AccessTest(cluster, this);
    auto* card = new Card(this);
    card->body()->setContentsMargins(12, 10, 12, 10);
    card->body()->addWidget(accessTest_);

    QVBoxLayout* column = beginColumn(this);
    column->addWidget(list_, 1);
    // The setting needs a restart of the brokers.
    if (!cluster.isExternal()) column->addWidget(new DefaultAccessBar(cluster, list_->banner(), this));

    noAclWarning_ =
        new QLabel(tr("Any client can change ACLs and passwords until the cluster resource has an ACL. "
                      "Allow one principal to administer the cluster."),
                   this);
    noAclWarning_->setWordWrap(true);
    noAclWarning_->hide();
    style::styleLabel(noAclWarning_, style::Text::caption, style::Tone::warning);
    column->addWidget(noAclWarning_);
    column->addWidget(card);

    connect(list_, &SecurityList::responseReceived, this, [this](const api::ResponseBody& response) {
        if (const auto* result = response.get_if<api::AclsResponse>()) show(result->acls);
    });
    connect(list_, &SecurityList::changed, this, &AclsTab::refresh);
    connect(&cluster_.bridge(), &SessionBridge::clusterChanged, this, &AclsTab::onDefaultAccessChanged);

    onDefaultAccessChanged();
    refresh();
}

void AclsTab::onDefaultAccessChanged() {
    const api::ClusterRow& row = cluster_.bridge().cluster();
    // During a rolling restart, brokers have different settings, and any of them may respond.
    if (row.maintenance && allowIfNoAcl_) return;
    const bool open = row.security.open_without_acl;
    if (std::exchange(allowIfNoAcl_, open) == open) return;

    list_->setEmptyText(
        {tr("No ACLs"),
         cluster_.isExternal() ? tr("The brokers' setting allow.everyone.if.no.acl.found decides who can use "
                                    "a resource that has no ACL.")
         : open ? tr("A topic or group without an ACL is open to every authenticated client. Its first ACL "
                     "restricts it to the clients that an ACL allows.")
                : tr("Access is denied by default. Clients can use nothing until an ACL allows it."),
         tr("Allow access…")});

    matrix_->clearVerdicts();
    showMatrix();
    accessTest_->scheduleCheck();
}

void AclsTab::buildBar() {
    filterEdit_ = new FilterEdit(tr("Filter ACLs"), this);
    list_->card().setFilter(filterEdit_);
    list_->bar().insertWidget(0, filterEdit_, 2);

    auto* views = new QHBoxLayout;
    list_->bar().insertLayout(1, views);
    QButtonGroup* segments = addSegments(*views, {{0, tr("Matrix")}, {1, tr("List")}}, 0, this);
    connect(segments, &QButtonGroup::idClicked, this, [this](int view) { list_->showOtherView(view == 0); });
    connect(filterEdit_, &QLineEdit::textChanged, this, &AclsTab::showMatrix);

    import_ = list_->addButton(tr("Import…"), {}, [this] { importList(); });
    export_ = list_->addButton(tr("Export…"), {}, [this] { exportList(); });
    remove_ = list_->addButton(tr("Remove"), {}, [this] {
        if (const api::Acl* acl = current()) remove(*acl);
    });
    allow_ = list_->addButton(tr("Allow access…"), "primary"_L1, [this] { allow(); });
    allow_->setObjectName(u"allowAccess"_s);
}

void AclsTab::buildMatrix() {
    auto* card = new Card(list_);
    auto* table = new DataTable({}, card);
    card->body()->setContentsMargins(1, 4, 1, 4);
    card->body()->addWidget(table);

    truncationNote_ =
        makeNote(tr("The matrix omits some principals or resources. Use the filter or the List view."), card,
                 style::Text::caption, style::Tone::warning);
    truncationNote_->setIndent(8);
    card->body()->addWidget(truncationNote_);

    table->setAccessibleName(tr("Permission matrix"));
    table->setSelectionBehavior(QAbstractItemView::SelectItems);
    table->setSelectionMode(QAbstractItemView::SingleSelection);
    table->setUp(matrix_, false);

    matrixView_ = table;
    list_->setOtherView(card);
    list_->showOtherView(true);

    // Selecting a cell fills in the access test, which shows the reason.
    connect(table->selectionModel(), &QItemSelectionModel::currentChanged, this,
            [this](const QModelIndex& at) {
                if (!at.isValid() || at.column() == AccessMatrix::principalColumn) return;

                const api::ResourcePattern& resource = matrix_->resource(at.column());
                const auto operations = api::operations_of(resource.kind);
                accessTest_->runCheck({matrix_->principal(at.row()), "127.0.0.1", operations[1], resource});
            });
}

void AclsTab::show(std::vector<api::Acl> acls) {
    const bool same = std::exchange(acls_, std::move(acls)) == acls_;
    std::vector<Line> lines;
    QStringList principals;
    for (const api::Acl& acl : acls_) {
        const QString may = acl.allow ? translated(api::operation_text(acl.operation))
                                      : tr("deny %1").arg(translated(api::operation_text(acl.operation)));
        const QString from = acl.host == "*" ? tr("any") : qt(acl.host);

        Line line(aclRowKey(acl));
        line[AclColumn::principal] = {translated(api::principal_label(acl.principal)), {}, qt(acl.principal)};
        line[AclColumn::operation] = {may};
        line[AclColumn::resource] = {
            translated(api::resource_phrase(acl.resource)), {}, translated(api::acl_sentence(acl))};
        line[AclColumn::host] = {from};
        lines.push_back(std::move(line));
        if (!principals.contains(qt(acl.principal))) principals << qt(acl.principal);
    }
    accessTest_->setPrincipals(principals);
    const auto guards = [](const api::Acl& acl) { return acl.resource.kind == api::ResourceKind::cluster; };
    noAclWarning_->setVisible(!cluster_.isExternal() && !acls_.empty() &&
                              cluster_.bridge().cluster().security.open_without_acl &&
                              std::ranges::none_of(acls_, guards));
    list_->set(std::move(lines));
    if (!same || !matrix_->hasVerdicts()) showMatrix();
    if (!same) accessTest_->scheduleCheck();
}

void AclsTab::showMatrix() {
    matrix_->setRules(acls_, filterEdit_->text().trimmed());
    truncationNote_->setVisible(matrix_->isTruncated());
    if (matrix_->queries().empty()) return;

    const int number = ++requestSequence_;
    cluster_.bridge().submit(api::CheckAccess{matrix_->queries()}, this,
                             [this, number](const api::ResponseBody& response) {
                                 const auto* result = response.get_if<api::AccessResponse>();
                                 if (number != requestSequence_) return;

                                 if (!result) return matrix_->clearVerdicts(); // show() retries the request.
                                 matrix_->setVerdicts(result->verdicts);
                             });
}

const api::Acl* AclsTab::current() const {
    const RowKey key = list_->currentKey();
    for (const api::Acl& acl : acls_)
        if (aclRowKey(acl) == key) return &acl;
    return nullptr;
}

void AclsTab::refresh() {
    if (!allow_) return;
    const bool inMatrix = matrixView_ && matrixView_->isVisible();
    list_->enable(remove_, true, tr("Remove the selected ACL (can be undone)"),
                  inMatrix ? tr("Select an ACL in the List view.") : QString());
    list_->enable(allow_, false, tr("Create the ACLs for a producer, consumer or other role"));
    list_->enable(import_, false, tr("Import the output of kafka-acls.sh --list"));
    enableUnless(export_, acls_.empty() ? tr("There is nothing to export.") : list_->disabledReason(),
                 tr("Export in the format of kafka-acls.sh --list"));
}

AllowDialog* AclsTab::allow() {
    if (!list_->changeDisabledReason().isEmpty()) return nullptr;

    QStringList principals;
    for (const api::Acl& acl : acls_)
        if (!principals.contains(qt(acl.principal))) principals << qt(acl.principal);
    auto* dialog = new AllowDialog(cluster_, acls_, principals, window());
    connect(dialog, &QDialog::accepted, &list_->poller(), &Poller::poll);
    openDialog(cluster_, dialog);
    return dialog;
}

void AclsTab::remove(const api::Acl& acl) {
    // Fetch the ACLs again, because this tab may never have been shown.
    const auto removed = [this, acl](const api::ResponseBody& response) {
        const auto* left = response.get_if<api::AclsResponse>();
        const bool opens = left && !cluster_.isExternal() &&
                           cluster_.bridge().cluster().security.open_without_acl &&
                           std::ranges::none_of(left->acls, [&](const api::Acl& other) {
                               return other != acl && covers(other.resource, acl.resource);
                           });

        QString message = tr("Removed the ACL “%1”.").arg(translated(api::acl_sentence(acl)));
        if (opens) {
            message += u' ' + tr("It was the last ACL for %1, which is now open to all clients.")
                                  .arg(translated(api::resource_phrase(acl.resource)));
        }
        list_->banner().showMessage(opens ? Banner::Kind::warning : Banner::Kind::info, message, tr("Undo"),
                                    [this, acl] { list_->submit(api::AddAcls{{acl}}, {}); });
    };

    list_->submit(api::RemoveAcls{{acl}}, {}, [this, removed](const api::ResponseBody&) {
        cluster_.bridge().submit(api::DescribeAcls{}, this, removed);
    });
}

void AclsTab::exportList() {
    saveAs(this, cluster_.name() + u"-acls.txt"_s, QByteArray::fromStdString(api::acl_list(acls_)));
}

void AclsTab::importList() {
    promptOpenPath(this, tr("Import ACLs"), {tr("Text (*.txt)"), tr("All files (*)")},
                   [this](const QString& path) { readList(path); });
}

void AclsTab::readList(const QString& path) {
    constexpr qint64 limit = 16 << 20;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly)) {
        return showMessageBox(window(), tr("Import ACLs"),
                              tr("%1 could not be read: %2").arg(path, file.errorString()));
    }

    const auto acls = api::parse_acl_list(file.read(limit).toStdString());
    if (!acls) return list_->banner().showMessage(Banner::Kind::bad, qt(acls.error().detail));
    if (acls->empty())
        return list_->banner().showMessage(Banner::Kind::warning, tr("No ACLs found in %1.").arg(path));

    list_->submit(api::AddAcls{*acls}, tr("Imported %1 ACL(s).", nullptr, format::plural(acls->size()))
                                           .arg(format::number(std::int64_t(acls->size()))));
}

} // namespace ui
