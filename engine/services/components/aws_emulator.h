// How to run the component `aws-emulator`, which is MiniStack on a Unix socket. Any thread that may block.
#pragma once

#include "services/components/supervisor.h"

namespace components {

struct AwsEmulatorOptions {
    std::filesystem::path cache;        ///< Where the component is installed.
    std::filesystem::path state_folder; ///< Holds its objects and other state.
    std::string gateway_url;            ///< AWS_ENDPOINT_URL for its Lambda functions. May be empty.
};

struct AwsEmulatorLaunch {
    SupervisedProgram program;
    std::filesystem::path socket; ///< In a folder that only this user can enter.
};

/// Creates the folders. Fails if the component is not installed, with a message that names the command.
base::Result<AwsEmulatorLaunch> prepare_aws_emulator(const AwsEmulatorOptions& options);

} // namespace components
