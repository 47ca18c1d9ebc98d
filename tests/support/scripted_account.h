#pragma once
// A fake AWS account with fixed responses, for screenshots and monkey tests. It rejects unknown requests. UI
// thread.

#include "ui/core/bridge/account_link.h"

#include <QHash>
#include <QJsonObject>
#include <memory>

namespace support {

/// Changes the responses, and records the requests. Operations are named without their service.
struct AccountScript {
    QHash<QString, QJsonObject> responses; ///< These replace the fixed ones.
    QHash<QString, QString> failures;      ///< Error messages, which take precedence.
    QHash<QString, QJsonObject> lastInputs;
    QStringList operations; ///< The latest 100, oldest first.
};

ui::AccountPort scriptedAccount(std::shared_ptr<AccountScript> script);
/// The fixed response to an operation, to be modified for AccountScript::responses.
QJsonObject fixedResponse(const QString& operation);

} // namespace support
