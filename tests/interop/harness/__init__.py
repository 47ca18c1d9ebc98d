"""The code that the interop tests and the benchmarks share. No module here imports a test (tests/rules)."""
