# Install rules, and the CPack settings for the two Debian packages that packaging/deb builds.
set(packaging "${CMAKE_SOURCE_DIR}/packaging")
set(pages "${CMAKE_BINARY_DIR}/pages")

# Installs the man page, changelog and copyright file, which Debian requires in every package.
function(riparium_documents component manual)
    install(CODE "
        file(MAKE_DIRECTORY \"${pages}\")
        execute_process(COMMAND gzip -9nc \"${manual}\" OUTPUT_FILE \"${pages}/${component}.1.gz\" COMMAND_ERROR_IS_FATAL ANY)
        execute_process(COMMAND gzip -9nc \"${packaging}/debian/changelog\" OUTPUT_FILE \"${pages}/changelog.gz\"
                        COMMAND_ERROR_IS_FATAL ANY)" COMPONENT ${component})
    install(FILES "${pages}/${component}.1.gz" DESTINATION "${CMAKE_INSTALL_MANDIR}/man1" COMPONENT ${component})
    install(FILES "${pages}/changelog.gz" "${packaging}/debian/copyright" DESTINATION "${CMAKE_INSTALL_DATADIR}/doc/${component}"
            COMPONENT ${component})
endfunction()

# Without BUILD_WITH_INSTALL_RPATH, CMake reserves room for this path with colons,
# and the loader takes an empty entry for the working directory.
set(library_search INSTALL_RPATH "$ORIGIN/../${private_libraries}" INSTALL_RPATH_USE_LINK_PATH ON BUILD_WITH_INSTALL_RPATH ON)

if(TARGET ripariumctl)
    install(CODE "execute_process(COMMAND \"${CMAKE_STRIP}\" -o \"${CMAKE_BINARY_DIR}/libstdc++.stripped\" \"${standard_library}\"
                                  COMMAND_ERROR_IS_FATAL ANY)" COMPONENT ripariumctl)
    install(FILES "${CMAKE_BINARY_DIR}/libstdc++.stripped" DESTINATION ${private_libraries} RENAME libstdc++.so.6
            COMPONENT ripariumctl)
    set_target_properties(ripariumctl PROPERTIES ${library_search})
    install(TARGETS ripariumctl COMPONENT ripariumctl)
    # The unit names /usr/bin, so only the Debian package has it.
    install(FILES "${packaging}/systemd/riparium@.service" DESTINATION lib/systemd/user COMPONENT ripariumctl EXCLUDE_FROM_ALL)
    install(FILES "${CMAKE_SOURCE_DIR}/resources/cluster.schema.json" DESTINATION "${CMAKE_INSTALL_DATADIR}/riparium"
            COMPONENT ripariumctl)
    install(DIRECTORY "${CMAKE_SOURCE_DIR}/resources/examples" DESTINATION "${CMAKE_INSTALL_DATADIR}/riparium" COMPONENT ripariumctl
            PATTERN "*.sh" PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
    # ripariumctl generates its man page and shell completion scripts, so they always match its commands.
    install(CODE "
        file(MAKE_DIRECTORY \"${pages}\")
        foreach(page \"man-page ripariumctl.1\" \"completion bash ripariumctl\" \"completion zsh _ripariumctl\"
                     \"completion fish ripariumctl.fish\")
            separate_arguments(page)
            list(POP_BACK page file)
            execute_process(COMMAND \"$<TARGET_FILE:ripariumctl>\" \${page} OUTPUT_FILE \"${pages}/\${file}\"
                            COMMAND_ERROR_IS_FATAL ANY)
        endforeach()" COMPONENT ripariumctl)
    riparium_documents(ripariumctl "${pages}/ripariumctl.1")
    install(FILES "${pages}/ripariumctl" DESTINATION "${CMAKE_INSTALL_DATADIR}/bash-completion/completions"
            COMPONENT ripariumctl)
    install(FILES "${pages}/_ripariumctl" DESTINATION "${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions"
            COMPONENT ripariumctl)
    install(FILES "${pages}/ripariumctl.fish" DESTINATION "${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d"
            COMPONENT ripariumctl)
endif()
if(TARGET riparium)
    set_target_properties(riparium PROPERTIES ${library_search})
    install(TARGETS riparium COMPONENT riparium)
    riparium_documents(riparium "${packaging}/desktop/riparium.1")
    install(FILES "${packaging}/desktop/org.riparium.Riparium.desktop"
            DESTINATION "${CMAKE_INSTALL_DATADIR}/applications" COMPONENT riparium)
    install(FILES "${packaging}/desktop/org.riparium.Riparium.metainfo.xml"
            DESTINATION "${CMAKE_INSTALL_DATADIR}/metainfo" COMPONENT riparium)
    install(FILES "${packaging}/desktop/riparium.xml"
            DESTINATION "${CMAKE_INSTALL_DATADIR}/mime/packages" COMPONENT riparium)
    install(FILES "${packaging}/desktop/riparium.svg"
            DESTINATION "${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps" COMPONENT riparium)
endif()

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME riparium)
set(CPACK_PACKAGE_VERSION "${PROJECT_VERSION}")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "local multi-AZ Kafka-compatible cluster for development")
set(CPACK_PACKAGE_CONTACT "Riparium maintainers <maintainers@riparium.invalid>")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_RESOURCE_FILE_LICENSE "${CMAKE_SOURCE_DIR}/LICENSE")
set(CPACK_COMPONENTS_ALL riparium ripariumctl)
set(CPACK_COMPONENTS_GROUPING IGNORE)
include("${packaging}/debian/packages.cmake")
include(CPack)
