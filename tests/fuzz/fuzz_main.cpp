// The libFuzzer main for the entry point that RIPARIUM_FUZZ names (clang only). Run it as, for example,
// `decoder_fuzz [CORPUS] [-max_total_time=60]`.

#include "fuzz/aws_fuzz.h"
#include "fuzz/client_fuzz.h"
#include "fuzz/data_fuzz.h"
#include "fuzz/decoder_fuzz.h"
#include "fuzz/files_fuzz.h"
#include "fuzz/formats_fuzz.h"
#include "fuzz/login_fuzz.h"
#include "fuzz/schema_fuzz.h"
#include "fuzz/secrets_fuzz.h"
#include "fuzz/tiering_fuzz.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    fuzz::RIPARIUM_FUZZ(data, size);
    return 0;
}
