"""The parts of differential_slow_test.py."""
