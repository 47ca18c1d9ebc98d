#pragma once
// The user's settings, each with its key, type and default. Users have these keys in their files, so never
// change one. An EnumSetting is declared with the code that uses it, which knows its enum. UI thread.

#include "ui/core/settings/setting.h"

#include <QStringList>

namespace ui::settings {

/// A language code, or empty for the system's language.
inline const Setting<QString> language("language");
inline const Setting<qint64> seenCrashReportMs("seenCrashReportMs");

inline const SettingKey session("session");
inline const Setting<QStringList> openDocuments("session/open");
inline const Setting<QStringList> runningDocuments("session/running");
inline const Setting<QStringList> windowIds("session/windows", {QStringLiteral("0")});
// For each window, by windowSettingName().
inline const Setting<QString> windowCluster("session/cluster%1");
inline const Setting<QString> windowPage("session/page%1");
inline const Setting<QStringList> windowPath("session/path%1");
inline const Setting<QByteArray> windowGeometry("window/geometry%1");

inline const SettingKey recent("recent");
inline const Setting<int> recentCount("recent/size");
// For each recent cluster, by its position from 1.
inline const Setting<QString> recentDocument("recent/%1/document");
inline const Setting<QString> recentName("recent/%1/name");
inline const Setting<QString> recentDataDir("recent/%1/dataDir");
inline const Setting<int> recentAzs("recent/%1/azs");
inline const Setting<int> recentBrokers("recent/%1/brokers");
inline const Setting<qint64> recentOpenedMs("recent/%1/opened");

// For each DataTable, by its name.
inline const Setting<QStringList> columnWidths("columns/%1/widths");
inline const Setting<QStringList> columnOrder("columns/%1/order");
inline const Setting<int> sortColumn("columns/%1/sorted", -1);
inline const Setting<bool> sortsDescending("columns/%1/descending");

inline const Setting<bool> showsPartitionMatrix("partitions/matrix");
inline const Setting<int> maintenanceHoldSeconds("maintenance/holdSeconds");
inline const Setting<bool> enforcesMskListenerRules("listeners/as_msk", true);

// For each cluster.
inline const Setting<QStringList> favouriteTopics("favouriteTopics/%1");
inline const Setting<qint64> denialsClearedMs("deniedCleared/%1");
inline const Setting<QStringList> sqlHistory("sql/%1/history", {}, Sensitivity::typedText);
inline const Setting<QString> sqlDraft("sql/%1/draft", {}, Sensitivity::typedText);

inline const Setting<bool> recordsInUtc("records/utc");
// For each topic, by "CLUSTER/TOPIC".
inline const Setting<QString> keyFormat("records/%1/keyFormat");
inline const Setting<QString> valueFormat("records/%1/valueFormat");
inline const Setting<QStringList> recordColumns("records/%1/columns");
/// The user has added or removed a column, so none are suggested.
inline const Setting<bool> hasOwnColumns("records/%1/ownColumns");
inline const Setting<QStringList> recordExtras("records/%1/extras");
inline const Setting<QStringList> savedFilters("records/%1/filters");

inline const Setting<QString> chosenDashboard("dashboards/board");
inline const Setting<int> dashboardSpanSeconds("dashboards/span", 300);
/// For each built-in dashboard.
inline const Setting<QString> dashboardLayout("dashboards/layouts/%1");
/// The text of each custom dashboard, by its name.
inline const Setting<QVariantMap> customDashboards("boards");

inline const Setting<QString> chosenScenario("scenarios/chosen");
inline const Setting<bool> scenariosUseTemporaryCluster("scenarios/onTemporaryCluster");
/// For each option of ripariumctl.
inline const Setting<QString> scenarioOption("scenarios/options/%1", {}, Sensitivity::typedText);

inline const Setting<bool> awsEndpointEnabled("aws/endpointEnabled");
/// The data folders of the clusters that have pipelines.
inline const Setting<QStringList> clustersWithPipelines("aws/clustersWithPipelines");

} // namespace ui::settings
