# The JUnit tests of the Java modules. Each module has a folder of the same name here, and builds into build/java.
# They use the same compiler and garbage collector as the servers that Riparium starts.
file(GLOB poms CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/engine/java/*/pom.xml")
foreach(pom ${poms})
    get_filename_component(folder "${pom}" DIRECTORY)
    get_filename_component(module "${folder}" NAME)
    riparium_test("java/${module}" mvn --batch-mode --no-transfer-progress --file "${pom}" -DfailIfNoTests
                  "-DargLine=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC" test)
    set_tests_properties("java/${module}" PROPERTIES LABELS java COST 900 TIMEOUT 1800 RESOURCE_LOCK maven)
endforeach()
