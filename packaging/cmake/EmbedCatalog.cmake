# Script: writes OUTPUT, a C++ source that defines scenarios::NAME with the XML of CONTEXT in Qt's catalog CATALOG.
file(READ "${CATALOG}" catalog)
string(FIND "${catalog}" "<name>${CONTEXT}</name>" start)

set(messages "")
if(start GREATER_EQUAL 0)
    string(SUBSTRING "${catalog}" ${start} -1 rest)
    string(FIND "${rest}" "</context>" length)
    string(SUBSTRING "${rest}" 0 ${length} messages)
endif()

file(WRITE "${OUTPUT}" "#include <string_view>
using namespace std::literals;
namespace scenarios { extern constinit const std::string_view ${NAME} = R\"embedded(<context>${messages}</context>)embedded\"sv; }\n")
