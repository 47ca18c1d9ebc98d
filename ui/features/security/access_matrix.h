#pragma once
// Table model of effective permissions, with principals as rows and resources as columns. The cluster's
// authorizer decides each cell, so wildcard and prefixed ACLs are included. UI thread.

#include "api/commands/security_commands.h"

#include <QAbstractTableModel>
#include <vector>

namespace ui {

/// Describes an authorization result and its reason, for example "Denied: no ACL allows this operation."
QString verdictText(const api::AccessVerdict& verdict);

class AccessMatrix : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { principalColumn, firstResourceColumn };
    static constexpr std::size_t max_principals = 100, max_resources = 40;

    using QAbstractTableModel::QAbstractTableModel;

    /// Adds a row for `User:*` and, per resource type, a column for resources without ACLs. Rows and columns
    /// over the limit are omitted. If the rows or columns change, the results are cleared.
    void setRules(const std::vector<api::Acl>& acls, const QString& filter);
    /// The authorization checks to submit. setVerdicts() expects the results in this order.
    const std::vector<api::AccessQuery>& queries() const { return queries_; }
    void setVerdicts(std::vector<api::AccessVerdict> verdicts);
    void clearVerdicts();
    bool hasVerdicts() const { return verdicts_.size() == queries_.size(); }
    /// Whether some principals or resources were omitted.
    bool isTruncated() const { return truncated_; }
    const std::string& principal(int row) const { return principals_[static_cast<std::size_t>(row)]; }
    /// REQUIRES: `column` >= firstResourceColumn.
    const api::ResourcePattern& resource(int column) const {
        return resources_[static_cast<std::size_t>(column - firstResourceColumn)];
    }

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    /// The range of queries_ that belongs to one cell.
    struct Cell {
        std::size_t first = 0, count = 0;
    };
    const Cell& cell(const QModelIndex& index) const;
    QString text(const Cell& cell) const;
    QString toolTip(const Cell& cell) const;
    bool isDenied(const Cell& cell) const;
    bool allows(const Cell& cell) const;
    /// Whether allow.everyone.if.no.acl.found decided the cell, because no ACL covers its resource.
    bool isByDefault(const Cell& cell) const;

    std::vector<std::string> principals_;
    std::vector<api::ResourcePattern> resources_;
    std::vector<api::ResourcePattern> withoutAcls_; ///< Columns for resources without ACLs.
    std::vector<api::AccessQuery> queries_;
    std::vector<Cell> cells_; ///< In row-major order.
    std::vector<api::AccessVerdict> verdicts_;
    bool truncated_ = false;
};

} // namespace ui
