#pragma once
// The names of the file system interface, which the storage layer uses without their namespace.

#include "platform/disk.h"

namespace storage {

namespace fs = std::filesystem;
using base::Byte;
using base::Bytes;
using base::Error;
using base::Result;
using platform::DirectoryEntry;
using platform::Disk;
using platform::File;
using platform::Lock;
using platform::OpenMode;
using platform::Space;

} // namespace storage
