"""Runs uploaded Lambda functions (decision 0075). Start with runner.py."""
