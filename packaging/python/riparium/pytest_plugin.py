"""The fixtures `kafka_cluster`, for one test, and `shared_kafka_cluster`, for the whole run."""

from __future__ import annotations

from collections.abc import Generator, Iterator
from typing import Any

import pytest

from .cluster import Cluster

_OWN_CLUSTER = pytest.StashKey[Cluster]()
_SHARED_CLUSTER = pytest.StashKey[Cluster]()
_SHARED_OPTIONS = pytest.StashKey[dict[str, Any]]()


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line(
        'markers',
        'riparium(preset, file=, topics=, ...): the parameters of riparium.Cluster for the fixture '
        'kafka_cluster',
    )


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, Any, None]:
    report = (yield).get_result()
    if report.failed and report.when != 'teardown':
        clusters = item.stash.get(_OWN_CLUSTER, None), _shared_cluster_of(item)
        report.sections += [('Riparium cluster log', cluster.log()) for cluster in clusters if cluster]


def _shared_cluster_of(item: pytest.Item) -> Cluster | None:
    """Returns the shared cluster if the test uses it, directly or through another fixture."""
    return (
        item.config.stash.get(_SHARED_CLUSTER, None)
        if 'shared_kafka_cluster' in getattr(item, 'fixturenames', ())
        else None
    )


def _options(request: pytest.FixtureRequest) -> dict[str, Any]:
    """A test's mark overrides single parameters of its class's and its module's. `file` and `snapshot` are
    relative to the test's file.
    """
    options: dict[str, Any] = {}
    for mark in reversed(list(request.node.iter_markers('riparium'))):
        if mark.args:
            (options['preset'],) = mark.args
        options.update(mark.kwargs)
    for name in 'file', 'snapshot':
        if options.get(name):
            options[name] = (request.path.parent / options[name]).resolve()
    return options


def _set_variables(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    for name, value in cluster.environment.items():
        if value is None:
            monkeypatch.delenv(name, raising=False)
        else:
            monkeypatch.setenv(name, value)


@pytest.fixture
def kafka_cluster(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Iterator[Cluster]:
    """A new Riparium cluster for this test. Its variables, such as KAFKA_BOOTSTRAP_SERVERS, are set
    meanwhile.
    """
    with Cluster(**_options(request)) as cluster:
        request.node.stash[_OWN_CLUSTER] = cluster
        _set_variables(cluster, monkeypatch)
        yield cluster


@pytest.fixture(scope='session')
def shared_kafka_cluster_options() -> dict[str, Any]:
    """The parameters of riparium.Cluster for shared_kafka_cluster. Override this fixture in conftest.py."""
    return {}


@pytest.fixture(scope='session')
def shared_kafka_cluster(
    pytestconfig: pytest.Config, shared_kafka_cluster_options: dict[str, Any]
) -> Iterator[Cluster]:
    """One cluster, with its variables, from its first use to the end of the run. Faults are cleared after
    each test, and records stay.
    """
    with Cluster(**shared_kafka_cluster_options) as cluster, pytest.MonkeyPatch.context() as monkeypatch:
        _set_variables(cluster, monkeypatch)
        pytestconfig.stash[_SHARED_CLUSTER] = cluster
        pytestconfig.stash[_SHARED_OPTIONS] = shared_kafka_cluster_options
        yield cluster
        del pytestconfig.stash[_SHARED_CLUSTER]


@pytest.fixture(autouse=True)
def _riparium_shared_cluster_test(request: pytest.FixtureRequest) -> Iterator[None]:
    cluster = _shared_cluster_of(request.node)
    shared = request.config.stash.get(_SHARED_OPTIONS, {})
    if cluster and request.getfixturevalue('shared_kafka_cluster_options') != shared:
        pytest.fail(
            'shared_kafka_cluster already runs with other parameters. Define shared_kafka_cluster_options '
            'only once, '
            'in the top conftest.py.',
            pytrace=False,
        )

    marked = _options(request) if cluster and 'kafka_cluster' not in request.fixturenames else {}
    if any(shared.get(name) != value for name, value in marked.items()):
        pytest.fail(
            'The mark riparium cannot change shared_kafka_cluster. Return its parameters from a session '
            'fixture '
            'named shared_kafka_cluster_options, or use kafka_cluster.',
            pytrace=False,
        )

    yield
    if cluster:
        cluster.heal()
