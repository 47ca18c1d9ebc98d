#include "ui/features/security/access_matrix.h"

#include "analysis/text/denial_text.h"
#include "api/acl_text.h"
#include "ui/core/models/security_text.h"
#include "ui/core/models/translated.h"
#include "ui/core/style/colors.h"
#include "ui/core/style/format.h"

#include <algorithm>
#include <array>
#include <set>

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// Whether another allowed operation implies `operation`.
bool isImplied(api::Operation operation, const std::set<api::Operation>& allowed) {
    using api::Operation;
    if (operation == Operation::describe_configs) return allowed.contains(Operation::alter_configs);
    if (operation != Operation::describe) return false;
    return std::ranges::any_of(
        std::array{Operation::read, Operation::write, Operation::remove, Operation::alter},
        [&](Operation more) { return allowed.contains(more); });
}

template <class Value>
void truncateToLimit(std::vector<Value>& values, std::size_t limit, bool& wasCut) {
    if (values.size() <= limit) return;
    values.resize(limit);
    wasCut = true;
}

/// Returns one pattern for each resource type that has resources without ACLs. Only a wildcard ACL matches
/// the name "*", so the authorization result for "*" applies to all such resources.
std::vector<api::ResourcePattern> patternsWithoutAcls(const std::vector<api::Acl>& acls) {
    using enum api::ResourceKind;
    std::vector<api::ResourcePattern> patterns;
    for (const api::ResourceKind kind : {topic, group, transactional_id}) {
        const api::ResourcePattern wildcard{kind, "*", api::PatternKind::literal};
        if (std::ranges::count(acls, wildcard, &api::Acl::resource) == 0) patterns.push_back(wildcard);
    }
    return patterns;
}

QString withoutAclsTitle(api::ResourceKind kind) {
    if (kind == api::ResourceKind::topic) return AccessMatrix::tr("topics without ACLs");
    if (kind == api::ResourceKind::group) return AccessMatrix::tr("groups without ACLs");
    return AccessMatrix::tr("transactional IDs without ACLs");
}

QString verdictReasonText(const api::AccessVerdict& verdict) {
    if (verdict.may_be_allowed_by_default) {
        return AccessMatrix::tr(
            "Unknown: the resource has no ACL, and the brokers hide allow.everyone.if.no.acl.found.");
    }

    switch (verdict.reason) {
    case api::AccessReason::admin:
        return AccessMatrix::tr("Allowed: the principal is in super.users.");
    case api::AccessReason::acl:
        if (!verdict.decided) break;
        return (verdict.allowed ? AccessMatrix::tr("Allowed: %1.") : AccessMatrix::tr("Denied: %1."))
            .arg(translated(api::acl_sentence(*verdict.decided)));
    case api::AccessReason::no_match:
        return AccessMatrix::tr("Denied: no ACL allows this operation.");
    case api::AccessReason::no_acl:
        return verdict.allowed ? AccessMatrix::tr("Allowed by default: the resource has no ACL.")
                               : AccessMatrix::tr("Denied by default: the resource has no ACL.");
    }
    return verdict.allowed ? AccessMatrix::tr("Allowed.") : AccessMatrix::tr("Denied.");
}

} // namespace

QString verdictText(const api::AccessVerdict& verdict) {
    const QString reason = verdictReasonText(verdict);
    if (!verdict.may_be_super_user) return reason;
    return reason + u' ' +
           AccessMatrix::tr("A super user is allowed anyway, and the brokers hide super.users.");
}

void AccessMatrix::setRules(const std::vector<api::Acl>& acls, const QString& filter) {
    std::set<std::string> principals;
    std::set<api::ResourcePattern> resources;
    for (const api::Acl& acl : acls) {
        const bool named = qt(acl.principal).contains(filter, Qt::CaseInsensitive);
        if (!named && !qt(acl.resource.name).contains(filter, Qt::CaseInsensitive)) continue;

        principals.insert(acl.principal);
        resources.insert(acl.resource);
    }
    if (!principals.empty()) principals.insert("User:*");

    std::vector<std::string> down(principals.begin(), principals.end());
    std::vector<api::ResourcePattern> across(resources.begin(), resources.end());
    bool wasCut = false;
    truncateToLimit(down, max_principals, wasCut);
    truncateToLimit(across, max_resources, wasCut);

    auto withoutAcls = across.empty() ? std::vector<api::ResourcePattern>() : patternsWithoutAcls(acls);
    for (const api::ResourcePattern& pattern : withoutAcls) {
        across.insert(std::ranges::upper_bound(across, pattern.kind, {}, &api::ResourcePattern::kind),
                      pattern);
    }
    if (down == principals_ && across == resources_ && withoutAcls == withoutAcls_ && wasCut == truncated_)
        return;

    beginResetModel();
    withoutAcls_ = std::move(withoutAcls);
    principals_ = std::move(down);
    resources_ = std::move(across);
    truncated_ = wasCut;

    queries_.clear();
    cells_.clear();
    verdicts_.clear();

    for (const std::string& principal : principals_) {
        for (const api::ResourcePattern& resource : resources_) {
            const std::size_t first = queries_.size();
            for (const api::Operation operation : api::operations_of(resource.kind).subspan(1))
                queries_.push_back({principal, "127.0.0.1", operation, resource});
            cells_.push_back({first, queries_.size() - first});
        }
    }

    endResetModel();
}

void AccessMatrix::setVerdicts(std::vector<api::AccessVerdict> verdicts) {
    if (verdicts.size() != queries_.size()) return; // The ACLs changed after the request.
    verdicts_ = std::move(verdicts);
    if (!cells_.empty())
        emit dataChanged(index(0, firstResourceColumn), index(rowCount() - 1, columnCount() - 1));
}

void AccessMatrix::clearVerdicts() {
    verdicts_.clear();
    if (!cells_.empty())
        emit dataChanged(index(0, firstResourceColumn), index(rowCount() - 1, columnCount() - 1));
}

int AccessMatrix::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(principals_.size());
}
int AccessMatrix::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(resources_.size()) + 1;
}

const AccessMatrix::Cell& AccessMatrix::cell(const QModelIndex& index) const {
    return cells_[static_cast<std::size_t>(index.row()) * resources_.size() +
                  static_cast<std::size_t>(index.column() - firstResourceColumn)];
}

bool AccessMatrix::allows(const Cell& cell) const {
    for (std::size_t i = cell.first; i < cell.first + cell.count; ++i)
        if (verdicts_[i].allowed) return true;
    return false;
}

bool AccessMatrix::isByDefault(const Cell& cell) const {
    return verdicts_[cell.first].reason == api::AccessReason::no_acl;
}

bool AccessMatrix::isDenied(const Cell& cell) const {
    for (std::size_t i = cell.first; i < cell.first + cell.count; ++i)
        if (!verdicts_[i].allowed && verdicts_[i].reason == api::AccessReason::acl) return true;
    return false;
}

QString AccessMatrix::text(const Cell& cell) const {
    if (verdicts_.empty()) return u"…"_s;
    if (isByDefault(cell)) return allows(cell) ? tr("all (by default)") : tr("denied by default");

    std::set<api::Operation> allowed;
    QStringList labels, denied;
    for (std::size_t i = cell.first; i < cell.first + cell.count; ++i) {
        if (verdicts_[i].allowed) allowed.insert(queries_[i].operation);
        if (!verdicts_[i].allowed && verdicts_[i].reason == api::AccessReason::acl)
            denied << translated(api::operation_text(queries_[i].operation));
    }

    if (allowed.size() == cell.count) return tr("all");
    if (denied.size() == static_cast<qsizetype>(cell.count)) return tr("denied");

    for (const api::Operation operation : allowed)
        if (!isImplied(operation, allowed)) labels << translated(api::operation_text(operation));
    if (!denied.isEmpty()) labels << tr("not %1").arg(denied.join(u", "_s));
    if (std::ssize(allowed) + denied.size() == static_cast<qsizetype>(cell.count))
        return tr("all except %1").arg(denied.join(u", "_s));
    return labels.isEmpty() ? QString(format::none) : labels.join(u", "_s);
}

QString AccessMatrix::toolTip(const Cell& cell) const {
    if (verdicts_.empty()) return {};
    QStringList lines;
    for (std::size_t i = cell.first; i < cell.first + cell.count; ++i) {
        lines << tr("%1? %2").arg(translated(api::operation_text(queries_[i].operation)),
                                  verdictText(verdicts_[i]));
    }
    return lines.join(u'\n');
}

QVariant AccessMatrix::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};

    if (index.column() == principalColumn) {
        if (role == Qt::DisplayRole) return translated(api::principal_label(principal(index.row())));
        return role == Qt::ToolTipRole ? QVariant(qt(principal(index.row()))) : QVariant();
    }

    const Cell& it = cell(index);
    const style::Colors& colors = style::colors();
    switch (role) {
    case Qt::DisplayRole:
        return text(it);
    case Qt::ToolTipRole:
        return toolTip(it);
    case Qt::ForegroundRole:
        if (verdicts_.empty()) return colors.textFaint;
        if (isDenied(it)) return colors.bad.text;
        if (isByDefault(it) && allows(it)) return colors.warning.text;
        return allows(it) ? colors.ok.text : colors.textMuted;
    case Qt::BackgroundRole:
        if (verdicts_.empty()) return {};
        if (isDenied(it)) return colors.bad.tint;
        if (isByDefault(it) && allows(it)) return colors.warning.tint;
        return allows(it) ? QVariant(colors.ok.tint) : QVariant();
    }
    return {};
}

QVariant AccessMatrix::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || section >= columnCount()) return {};
    if (section == principalColumn)
        return role == Qt::DisplayRole ? QVariant(tr("Principal (127.0.0.1)")) : QVariant();
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) return {};
    const api::ResourcePattern& pattern = resource(section);
    return std::ranges::count(withoutAcls_, pattern) > 0 ? withoutAclsTitle(pattern.kind)
                                                         : translated(api::resource_phrase(pattern));
}

} // namespace ui
