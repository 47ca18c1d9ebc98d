# The desktop image, built from the source by compose.yaml. packaging/image/build makes the same image for a release.
FROM mambaorg/micromamba:2 AS micromamba

FROM debian:12-slim AS build
COPY --from=micromamba /bin/micromamba /usr/local/bin/
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates

# The compiler and CMake come from conda-forge, because Debian's are too old. The libraries are Debian's.
# The tools' own OpenSSL, zlib and zstd must stay out of CMake's search, the programs' RUNPATH and the loader's cache.
RUN machine=$(uname -m) && \
    micromamba create --yes --quiet --channel conda-forge --prefix /opt/gcc "gxx_impl_linux-${machine#x86_}=16" && \
    micromamba create --yes --quiet --channel conda-forge --prefix /opt/tools cmake=4.4 python=3.15 && \
    sed -i 's|-rpath /opt/gcc/lib||' /opt/gcc/lib/gcc/*/*/specs && \
    printf '#!/bin/sh\nexec /opt/gcc/bin/%s-conda-linux-gnu-c++ --sysroot=/ "$@"\n' "$machine" > /usr/local/bin/c++ && \
    chmod +x /usr/local/bin/c++ && \
    ln -s /opt/tools/bin/cmake /opt/tools/bin/python3 /usr/local/bin && \
    mkdir /opt/runtime && cp -L /opt/gcc/lib/libstdc++.so.6 /opt/gcc/lib/libgcc_s.so.1 /opt/runtime && \
    echo /opt/runtime > /etc/ld.so.conf.d/0-gcc.conf && ldconfig

WORKDIR /source
COPY packaging/install packaging/
COPY packaging/packages packaging/packages
RUN packaging/install build bundle

COPY . .
RUN packaging/build riparium ripariumctl && packaging/bundle build/quick/bin /opt/riparium riparium ripariumctl

FROM debian:12-slim
COPY packaging/browser packaging/desktop/riparium.svg /tmp/browser/
RUN /tmp/browser/prepare
COPY --from=build /opt/riparium /opt/riparium

USER 1000
ENV HOME=/var/lib/riparium
WORKDIR /files
CMD ["/opt/browser/start"]
