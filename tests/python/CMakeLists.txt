# The unit tests of engine/python. NAME_test.py becomes the test python/NAME, in the default group.
if(NOT TARGET ripariumctl)
    return()
endif()

file(GLOB python_tests CONFIGURE_DEPENDS "*_test.py")
foreach(file ${python_tests})
    get_filename_component(module "${file}" NAME_WE)
    string(REGEX REPLACE "_test$" "" name "${module}")
    add_test(NAME "python/${name}" COMMAND "${CMAKE_CURRENT_SOURCE_DIR}/run" "${module}")
    set_tests_properties("python/${name}" PROPERTIES LABELS python TIMEOUT 300 FIXTURES_REQUIRED interop_dependencies
                         ENVIRONMENT "RIPARIUM_BIN=${CMAKE_BINARY_DIR}/bin" FAIL_REGULAR_EXPRESSION "Ran 0 tests")
endforeach()
