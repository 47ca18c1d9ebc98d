#pragma once
// The tests of a folder share one program: `ui_tests navigation [SLOT ...]` runs navigation_test.cpp. Each
// file ends with RIPARIUM_TEST(ItsClass) instead of QTEST_MAIN.

#include "support/checks.h"

#include <QTest>

namespace support {

/// Constructs the test object and runs it with Qt Test's arguments.
using RunTest = int (*)(int argc, char** argv);

/// `file` is the test's __FILE__. The test is named after it, without the folder and _test.cpp.
bool registerTest(const char* file, RunTest run);

} // namespace support

#define RIPARIUM_TEST(Class)                                                                                 \
    [[maybe_unused]] static const bool registered##Class =                                                   \
        support::registerTest(__FILE__, [](int argc, char** argv) {                                          \
            Class test;                                                                                      \
            return QTest::qExec(&test, argc, argv);                                                          \
        });
