# Script: writes OUTPUT, a C++ source that defines app::build_name with VERSION and the commit of the working directory.
execute_process(COMMAND git --git-dir=.git rev-parse --short=12 HEAD OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(NOT commit)
    set(commit unknown)
endif()
file(WRITE "${OUTPUT}" "namespace app { extern const char* const build_name = \"${VERSION}, commit ${commit}\"; }\n")
