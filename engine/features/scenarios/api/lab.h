#pragma once
// A lab as its file describes it. resources/guide/labs.md explains the keys. Values; any thread.
// Source: decision 0172.

#include "features/scenarios/api/steps.h"

#include <map>

namespace scenarios {

struct LabQuestion {
    Text text, explanation;
    std::vector<Text> choices;
    int answer = 0; ///< From 1.
};

/// A value that the task changes. It is shown beside the wanted one after an attempt.
struct LabComparison {
    Text label, wanted;
    Step command;
};

/// A common mistake, which the student has made if the command succeeds.
struct LabMistake {
    Text advice;
    Step command;
};

struct LabMeasurement {
    Text label, unit;
    Step command;
};

struct LabStep {
    Text title, text, task, hint;
    std::vector<std::string> commands; ///< For the hint. By default, those of the solution.
    std::string page;
    std::string paste;   ///< A file of the working folder whose text comes with the task, or empty.
    std::string cluster; ///< A file to which `setup` writes a second cluster's data folder, or empty.
    std::optional<LabQuestion> prediction;

    std::vector<Step> setup, check, solution;
    std::vector<LabComparison> comparisons;
    std::vector<LabMistake> mistakes;
    std::vector<LabMeasurement> measurements;
};

struct Lab {
    Text title, summary;
    std::int64_t minutes = 0;

    bool has_aws = false;
    bool has_iam_listener = false;
    bool needs_postgresql = false;
    std::vector<std::string> components, plugins;

    std::map<std::string, std::string> files; ///< Written to the working folder.
    std::vector<LabStep> steps;
    std::vector<LabQuestion> questions;
};

} // namespace scenarios
