#pragma once
// ChangeRecorder sits at the entry of a session. It records each command that changes the cluster, and
// handles DescribeChanges and PlanUndo. Commands that the session dispatches itself do not pass it.
// Thread: the session's loop. Source: decision 0195.

#include "io/net/loop.h"
#include "session/admin/changes/change_log.h"
#include "session/router/command_router.h"

namespace admin {

struct ChangeHost {
    /// Runs a command without recording it.
    router::CommandRouter::Handler dispatch;
    /// Where the changes are stored. Empty while there is no such place.
    std::function<std::filesystem::path()> folder;
    /// The recorder reads its plan, and sets its members about changes.
    api::ClusterRow& row;
    std::function<void()> publish_row;
};

class ChangeRecorder {
public:
    ChangeRecorder(net::Loop& loop, const base::Clock& clock, router::Responder& responder, ChangeHost host);

    void register_commands(router::CommandRouter& router);

    /// Reads the old values, records the command and dispatches it. A failure of the first two steps only
    /// stops an undo.
    void submit(api::RequestId request_id, api::Command command);
    /// Call it for every response, before that is delivered.
    void on_response(api::RequestId request_id, const api::ResponseBody& body);
    /// Notices the changes of other processes, and the end of a plan. Call it about once a second.
    void refresh();

private:
    struct Reading {
        api::Command command;
        std::unique_ptr<net::Timer> deadline;
    };
    struct Running {
        std::int64_t id = 0;
        std::int64_t earlier_plan_id = 0;
    };

    void ask(api::Command query, router::Responder::Callback callback);
    void end_reading(api::RequestId request_id, const api::ResponseBody& old_values);
    void record_and_dispatch(api::RequestId request_id, api::Command command,
                             const api::ResponseBody& old_values);
    void record_plan_end();
    std::int64_t plan_id() const;
    /// The change that has started the current or last plan, or null.
    const api::Change* change_of_plan() const;

    void plan_undo(api::RequestId request_id, const api::PlanUndo& command);
    void plan_reset(api::RequestId request_id, const api::UndoPlan& plan);
    void plan_revert(api::RequestId request_id, const api::Change& change);
    base::Result<api::Change> last_change_to_undo() const;
    base::Result<api::Change> change_to_undo(std::int64_t id) const;

    net::Loop& loop_;
    const base::Clock& clock_;
    router::Responder& responder_;
    ChangeHost host_;
    ChangeLog log_;
    std::map<api::RequestId, Reading> reading_; ///< The commands that wait for their old values.
    std::map<api::RequestId, Running> running_;
};

} // namespace admin
