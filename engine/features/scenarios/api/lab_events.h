#pragma once
// What a lab tells its student, and what the student can ask of it. `ripariumctl lab run -o json` prints one
// event in each line, and reads one request from each line. Texts are Markdown unless noted. Pure; any
// thread.

#include "features/scenarios/api/text.h"

#include <variant>

namespace scenarios {

/// A Kafka Connect plugin, with what the user must know to agree to its download.
struct LabPlugin {
    std::string name{};
    std::string version{}; ///< Empty if the catalogue has no such plugin.
    std::string licence{};
    std::int64_t download_bytes = 0;

    void fields(base::JsonFields& f);
};

/// One line of `ripariumctl lab list -o json`.
struct LabEntry {
    static constexpr const char* event = "entry";
    std::string name{};
    Text title{};
    Text summary{};
    std::int64_t minutes = 0;
    int steps = 0;
    int steps_done = 0;
    int questions = 0;
    std::optional<int> score{}; ///< The correct answers when the lab was last finished.
    std::vector<std::string> missing_components{};
    std::vector<LabPlugin> missing_plugins{};
    std::vector<std::string> install_commands{}; ///< For all that is missing, including programs.

    void fields(base::JsonFields& f);
};

/// Its cluster is running.
struct LabStarted {
    static constexpr const char* event = "lab";
    Text title{};
    Text summary{};
    int steps = 0;
    int questions = 0;
    std::string data_dir{};
    std::string script{}; ///< A shell that sources this file works on the cluster.

    void fields(base::JsonFields& f);
};

/// A step that was done earlier is repeated on the new cluster.
struct LabRestoring {
    static constexpr const char* event = "restoring";
    int index = 0;

    void fields(base::JsonFields& f);
};

/// The lab has started a second cluster, which the student needs too.
struct LabClusterAdded {
    static constexpr const char* event = "cluster";
    std::string data_dir{};

    void fields(base::JsonFields& f);
};

struct LabStepStarted {
    static constexpr const char* event = "step";
    int index = 0;
    Text title{};
    Text text{};
    std::string page{}; ///< A page of the window and a path in it, such as "dashboards/cluster".

    void fields(base::JsonFields& f);
};

/// The lab waits for `answer`.
struct LabQuestionAsked {
    static constexpr const char* event = "question";
    bool is_quiz = false; ///< Otherwise it is a prediction, which is judged after the task.
    Text text{};
    std::vector<Text> choices{};

    void fields(base::JsonFields& f);
};

/// The lab waits until the task is done. It accepts `hint`, `check` and `show`.
struct LabTaskGiven {
    static constexpr const char* event = "task";
    Text text{};
    std::string paste{}; ///< Text that the task needs in a form, such as a SQL statement.

    void fields(base::JsonFields& f);
};

struct LabHintGiven {
    static constexpr const char* event = "hint";
    Text text{};                         ///< How to do the task in the window.
    std::vector<std::string> commands{}; ///< How to do it in a terminal.

    void fields(base::JsonFields& f);
};

struct LabFinding {
    Text label{};
    Text found{};  ///< Plain text, which may come from records.
    Text wanted{}; ///< Plain text.

    bool operator==(const LabFinding&) const = default;
    void fields(base::JsonFields& f);
};

/// The task is not done yet. It replaces the previous event of this type.
struct LabAttemptJudged {
    static constexpr const char* event = "attempt";
    Text advice{};           ///< It names the mistake, if that is a known one.
    bool is_mistake = false; ///< Otherwise the student may be halfway.
    std::vector<LabFinding> findings{};

    bool operator==(const LabAttemptJudged&) const = default;
    void fields(base::JsonFields& f);
};

struct LabSolving {
    static constexpr const char* event = "solving";
    std::vector<std::string> commands{};

    void fields(base::JsonFields& f);
};

struct LabTaskDone {
    static constexpr const char* event = "done";

    void fields(base::JsonFields&) {}
};

struct LabMeasured {
    static constexpr const char* event = "measurement";
    Text label{};
    std::string value{}; ///< Plain text.
    Text unit{};         ///< It follows the value. Empty unless that is a quantity.

    void fields(base::JsonFields& f);
};

struct LabAnswerJudged {
    static constexpr const char* event = "answer";
    bool correct = false;
    Text answer{};
    Text explanation{};

    void fields(base::JsonFields& f);
};

/// The lab goes on. After LabSolving, it waits for the task again.
struct LabCommandFailed {
    static constexpr const char* event = "problem";
    Text text{}; ///< Plain text.

    void fields(base::JsonFields& f);
};

/// The lab waits for `next`.
struct LabPaused {
    static constexpr const char* event = "pause";

    void fields(base::JsonFields&) {}
};

struct LabFinished {
    static constexpr const char* event = "finished";
    int score = 0;
    int questions = 0;

    void fields(base::JsonFields& f);
};

using LabEvent = std::variant<LabStarted, LabRestoring, LabClusterAdded, LabStepStarted, LabQuestionAsked,
                              LabTaskGiven, LabHintGiven, LabAttemptJudged, LabSolving, LabTaskDone,
                              LabMeasured, LabAnswerJudged, LabCommandFailed, LabPaused, LabFinished>;

struct LabRequest {
    enum class Kind { next, hint, check, show, quit, answer };

    Kind kind = Kind::next;
    int choice = 0; ///< Of an answer, from 1 to 9.
};

/// Each encoder returns one line, without the line break. A decoder returns nothing for any other line.
std::string encode_lab_event(const LabEvent& event);
std::optional<LabEvent> decode_lab_event(std::string_view line);
std::string encode_lab_entry(const LabEntry& entry);
std::optional<LabEntry> decode_lab_entry(std::string_view line);
/// The line is what a student types in a terminal.
std::string encode_lab_request(const LabRequest& request);
std::optional<LabRequest> decode_lab_request(std::string_view line);

} // namespace scenarios
