"""Temporary Riparium clusters for tests. The pytest fixtures are in riparium.pytest_plugin."""

from .cli import RipariumError
from .cluster import Cluster, Listener, run_scenario

__all__ = ['Cluster', 'Listener', 'RipariumError', 'run_scenario']
