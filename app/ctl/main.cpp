// Entry point of ripariumctl, which runs clusters, injects faults and manages topics. It links no Qt.

#include "app/crash_report.h"
#include "app/ctl/command.h"
#include "features/containers/container_folders.h"
#include "platform/decoder_command.h"
#include "serde/decoder.h"

int main(int argc, char** argv) {
    containers::replace_read_only_folders();
    platform::install_crash_handlers(app::crash_report_options("ripariumctl"));
    serde::set_decoder_command_source(platform::open_saved_decoder_command);
    return ctl::run_command_line({argv + 1, argv + argc});
}
