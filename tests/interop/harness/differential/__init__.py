"""Support modules for differential_slow_test.py."""
