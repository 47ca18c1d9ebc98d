#pragma once
// The student of a lab on standard input and output. The end of the input leaves the lab. Thread: main.

#include "features/scenarios/labs/lab_session.h"

namespace ctl {

class LabTerminal : public scenarios::LabStudent {
public:
    struct Options {
        api::Translator translator;
        bool prints_json = false;
        bool reads_input = true;
    };

    LabTerminal(const scenarios::Scenario& scenario, Options options)
        : scenario_(scenario), options_(std::move(options)) {}

    void send(const scenarios::LabEvent& event) override;
    std::optional<scenarios::LabRequest> receive(base::Duration limit) override;
    bool is_gone() const override;
    void save(const scenarios::LabProgress& progress) override;

private:
    const scenarios::Scenario& scenario_;
    Options options_;
    std::string input_;
};

} // namespace ctl
