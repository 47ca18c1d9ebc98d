name: Install the toolchain
description: Put the compilers and runtimes that the project requires on the PATH. The libraries stay the distribution's.
runs:
  using: composite
  steps:
    - uses: mamba-org/setup-micromamba@v2
    - shell: bash
      run: |
        prefix=$RUNNER_TEMP/toolchain
        micromamba create -y -p "$prefix/gcc" -c conda-forge gxx_impl_linux-64=16 gxx_impl_linux-aarch64=16
        micromamba create -y -p "$prefix/tools" -c conda-forge cmake=4.4 python=3.15 pip openjdk=25 maven=3.10 nodejs=26 go-nocgo=1.27

        mkdir "$prefix/bin"
        for name in cc c++ gcc g++; do
          printf '#!/bin/sh\nexec %s --sysroot=/ "$@"\n' "$prefix/gcc/bin/x86_64-conda-linux-gnu-$name" > "$prefix/bin/$name"
        done
        chmod +x "$prefix"/bin/*
        # Links keep the environment's prefix, with its own OpenSSL and zlib, out of CMake's search.
        ln -s "$prefix"/tools/bin/{cmake,ctest,cpack,python3,java,javac,jar,keytool,mvn,node,npm,go} \
          "$prefix/gcc/bin/aarch64-conda-linux-gnu-g++" "$prefix/bin"
        echo "$prefix/bin" >> "$GITHUB_PATH"

        mkdir "$prefix/lib"
        cp -L "$prefix"/gcc/lib/lib{stdc++.so.6,gcc_s.so.1,asan.so.*,tsan.so.*,ubsan.so.*} "$prefix/lib"
        echo "$prefix/lib" | $(command -v sudo) tee /etc/ld.so.conf.d/0-gcc.conf
        $(command -v sudo) ldconfig
