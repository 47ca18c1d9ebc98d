#pragma once
// Sends dead letters back to the topics that their headers name. UI thread.

#include "analysis/send_back_plan.h"

#include <functional>

class QString;
class QWidget;

namespace ui {

class ClusterContext;

/// A dead letter without its dead-letter headers, and its destination.
struct SendBackEdit {
    api::SendBackRoute route;
    api::Record record;
};

/// Opens a dialog that lists the destinations of these records of `topic`, and sends them if the user
/// confirms. For a single record, the user may choose `edit` instead. The dialog closes with `owner`.
void promptSendBack(ClusterContext& cluster, QWidget* owner, const QString& topic,
                    std::vector<api::Record> records, api::TransactionOutcomes outcomes,
                    std::function<void(const SendBackEdit&)> edit = {});

} // namespace ui
