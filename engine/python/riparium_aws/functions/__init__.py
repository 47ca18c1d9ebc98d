"""Runs uploaded Lambda functions (decision 0190). Start with runner.py."""
