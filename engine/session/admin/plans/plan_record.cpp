#include "session/admin/plans/plan_record.h"

#include "base/json/fields.h"

#include <algorithm>

namespace api {

// base::JsonFields finds these by their argument.
static constexpr auto enum_names(PlanState) {
    return std::array{"running",   "paused",    "interrupted", "cancelling",
                      "cancelled", "completed", "incomplete",  "failed"};
}
static constexpr auto enum_names(PlanPhase) {
    return std::array{"adding_brokers", "moving_replicas", "electing_leaders", "removing_brokers"};
}

} // namespace api

namespace admin {

static constexpr auto enum_names(PlanControl::Action) {
    return std::array{"pause", "resume", "cancel"};
}

namespace {

/// Reads or writes a container through a vector of `Saved`, to and from which its items convert.
template <class Saved, class Container>
void list_field(base::JsonFields& f, std::string_view path, Container& items) {
    std::vector<Saved> saved;
    saved.reserve(items.size());
    for (const auto& item : items) saved.push_back(Saved{item});

    f(path, saved);
    items = Container(saved.begin(), saved.end());
}

struct SavedLimits : api::PlanLimits {
    void fields(base::JsonFields& f) {
        f("throttle", throttle);
        f("moves_per_broker", moves_per_broker);
    }
};

struct SavedBroker : api::NewBroker {
    void fields(base::JsonFields& f) {
        f("id", id);
        f("az", az);
    }
};

struct SavedPartitionKey : api::PartitionKey {
    void fields(base::JsonFields& f) {
        f("topic", topic);
        f("partition", partition);
    }
};

struct SavedMove : api::PartitionMove {
    void fields(base::JsonFields& f) {
        f("topic", key.topic);
        f("partition", key.partition);
        f("from", from);
        f("to", to);
        f("bytes", bytes);

        std::string id = topic_id.text();
        f("topic_id", id);
        topic_id = base::Uuid::parse(id).value_or(base::Uuid());
    }
};

void progress_fields(base::JsonFields& f, api::PlanProgress& progress) {
    f("started_ms", progress.started_ms);
    f("state", progress.state);
    f("phase", progress.phase);
    f("throttle", progress.limits.throttle);
    f("moves_per_broker", progress.limits.moves_per_broker);

    f("moves", progress.moves);
    f("moves_done", progress.moves_done);
    f("moves_in_progress", progress.moves_in_progress);
    f("moves_skipped", progress.moves_skipped);
    f("bytes", progress.bytes);
    f("bytes_copied", progress.bytes_copied);
    f("remaining_ms", progress.remaining_ms);

    f("added_brokers", progress.added_brokers);
    f("removed_brokers", progress.removed_brokers);
    f("detail", progress.detail);
    f("blocked", progress.is_blocked);
    f("leftover_throttle", progress.has_leftover_throttle);
    f("awaits_safe_rollback", progress.awaits_safe_rollback);
    f("actual_throttle", progress.actual_throttle);
    f("dismissed", progress.is_dismissed);
}

void status_fields(base::JsonFields& f, PlanStatus& status) {
    f("cluster_id", status.cluster_id);
    progress_fields(f, status.progress);
    f("first_skip", status.first_skip);
    f("failure", status.failure);
    f("failed_elections", status.failed_elections);
    list_field<std::int32_t>(f, "throttled_brokers", status.throttled.brokers);
    list_field<std::string>(f, "throttled_topics", status.throttled.topics);
    list_field<std::int64_t>(f, "throttled_rates", status.throttled.rates);

    std::string letters;
    for (const MoveState state : status.moves) letters += static_cast<char>(state);
    f("move_states", letters);
    status.moves.clear();
    for (const char letter : letters) status.moves.push_back(static_cast<MoveState>(letter));
}

struct SavedStatus : PlanStatus {
    void fields(base::JsonFields& f) { status_fields(f, *this); }
};

struct SavedRecord : PlanRecord {
    void fields(base::JsonFields& f) {
        status_fields(f, status);
        list_field<SavedBroker>(f, "plan.added_brokers", plan.added_brokers);
        list_field<SavedBroker>(f, "plan.emptied_brokers", emptied_brokers);
        list_field<SavedMove>(f, "plan.moves", plan.moves);
        f("plan.removed_brokers", plan.removed_brokers);
        f("plan.revert", plan.is_revert);

        f("plan.drained_brokers", plan.drained_brokers);
        f("plan.drains_some_topics", plan.drains_some_topics);
        list_field<SavedPartitionKey>(f, "plan.left_out", plan.left_out);
    }
};

struct SavedControl : PlanControl {
    void fields(base::JsonFields& f) {
        f("action", action);

        std::optional<SavedLimits> saved;
        if (limits) saved = SavedLimits{*limits};
        f("limits", saved);
        if (saved) limits = *saved;
    }
};

template <class Saved>
std::optional<Saved> parse_saved(std::string_view text) {
    auto object = base::parse_object(text);
    Saved saved;
    if (!object || !base::read_json(base::Json(std::move(*object)), saved, "journal")) return std::nullopt;
    return saved;
}

bool is_consistent(const PlanStatus& status) {
    const auto is_known = [](MoveState state) {
        using enum MoveState;
        return std::ranges::count(std::array{pending, copying, electing, restoring, done, skipped}, state) >
               0;
    };
    return status.progress.started_ms > 0 && check_limits(status.progress.limits) &&
           std::ranges::all_of(status.moves, is_known);
}

} // namespace

base::Result<> check_limits(const api::PlanLimits& limits) {
    if (limits.throttle >= 0 && limits.moves_per_broker >= 1) return {};
    return base::Error(base::ErrorCategory::invalid_argument,
                       "The throttle cannot be negative, and each broker needs at least one move at a time.");
}

std::string journal_text(const PlanRecord& record) {
    return base::json_text(base::to_json(SavedRecord{record}));
}

std::string journal_text(const PlanStatus& status) {
    return base::json_text(base::to_json(SavedStatus{status}));
}

std::string journal_text(const PlanControl& control) {
    return base::json_text(base::to_json(SavedControl{control}));
}

std::optional<PlanRecord> parse_plan_record(std::string_view text) {
    auto record = parse_saved<SavedRecord>(text);
    if (!record || !is_consistent(record->status)) return std::nullopt;
    if (record->status.moves.size() != record->plan.moves.size()) return std::nullopt;

    for (const api::PartitionMove& move : record->plan.moves)
        if (move.from.empty() || move.to.empty()) return std::nullopt;
    return std::move(*record);
}

std::optional<PlanStatus> parse_plan_status(std::string_view text) {
    auto status = parse_saved<SavedStatus>(text);
    if (!status || !is_consistent(*status)) return std::nullopt;
    return std::move(*status);
}

std::optional<PlanControl> parse_plan_control(std::string_view text) {
    return parse_saved<SavedControl>(text);
}

} // namespace admin
