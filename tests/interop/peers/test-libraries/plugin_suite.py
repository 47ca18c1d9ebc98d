"""A user's pytest suite, which release/test_libraries*_test.py run."""

import json
import os
import signal
import tempfile

import pytest
from confluent_kafka import Producer
from kafka import KafkaProducer
from riparium import Cluster, RipariumError, run_scenario

pytestmark = pytest.mark.riparium('single', topics=['orders:1'])


def write(config, topic='orders'):
    """Returns the name of the error, or None."""
    errors = []
    producer = Producer({**config, 'retries': 0})
    producer.produce(topic, b'v', on_delivery=lambda error, _: errors.append(error))
    producer.flush(30)
    return errors[0] and errors[0].name()


@pytest.mark.parametrize('repetition', [1, 2])
def test_a_new_cluster_has_no_earlier_topic(kafka_cluster, repetition):
    kafka_cluster.create_topic('own', 2, config={'preallocate': False})
    assert os.environ['KAFKA_BOOTSTRAP_SERVERS'] == kafka_cluster.bootstrap_servers
    with pytest.raises(RipariumError, match='exists'):
        kafka_cluster.create_topic('own')


@pytest.mark.riparium('ha')
def test_faults(kafka_cluster):
    kafka_cluster.stop_broker(1)
    kafka_cluster.start_broker(1)
    kafka_cluster.kill_broker(2)
    kafka_cluster.freeze_broker(3)
    kafka_cluster.cut_az('b')
    kafka_cluster.delay_requests('Produce', 250)
    status = json.loads(kafka_cluster.ctl('status', '-o', 'json'))
    assert (
        status['brokers'][1]['state'] != 'online'
        and status['brokers'][2]['frozen']
        and status['azs'][1]['cut']
    )
    assert '250' in kafka_cluster.ctl('fault', 'rule', 'list')


@pytest.mark.riparium(listeners=['mtls', 'scram'])
def test_listeners(kafka_cluster):
    assert write(kafka_cluster.confluent_config('mtls')) is None
    producer = KafkaProducer(**kafka_cluster.kafka_python_config('scram'))
    assert producer.send('orders', b'v').get(30).offset == 1
    producer.close()
    with pytest.raises(RipariumError, match='plaintext is not open.*mtls, scram'):
        kafka_cluster.confluent_config()


@pytest.mark.riparium(None, topics=[], file='shop.yaml', aws_identity='checkout')
def test_iam(kafka_cluster):
    assert write(kafka_cluster.confluent_config('iam')) is None
    assert write(kafka_cluster.confluent_config('iam'), 'payments') == 'TOPIC_AUTHORIZATION_FAILED'


@pytest.mark.riparium(None, topics=[], snapshot='../../../data/snapshots/1.riparium-snapshot')
@pytest.mark.parametrize('repetition', [1, 2])
def test_every_test_starts_from_the_snapshot(kafka_cluster, repetition):
    producer = KafkaProducer(**kafka_cluster.kafka_python_config())
    assert producer.send('orders', b'v').get(30).offset == 3
    producer.close()


def test_the_environment_is_restored():
    assert os.environ['AWS_PROFILE'] == 'production' and 'KAFKA_BOOTSTRAP_SERVERS' not in os.environ


def test_a_failed_start_has_the_cause():
    with pytest.raises(RipariumError, match='missing.yaml'):
        Cluster(file='missing.yaml')


def test_scenarios(kafka_cluster, monkeypatch):
    file = os.path.abspath('pause.yaml')
    with tempfile.TemporaryDirectory() as folder:
        monkeypatch.chdir(folder)
        assert 'Result: passed' in run_scenario(
            file, yes=True, check=f'test $RIPARIUM_DATA_DIR != {kafka_cluster.data_dir}'
        )

        with pytest.raises(AssertionError, match='FAILED  test') as failure:
            kafka_cluster.run_scenario(
                file, yes=True, check=['true', f'test $RIPARIUM_DATA_DIR != {kafka_cluster.data_dir}']
            )
        assert os.path.isfile(str(failure.value).split('Report: ')[1].strip())

        with pytest.raises(RipariumError, match='exited with code 7'):
            kafka_cluster.run_scenario('app-crash', ['sh', '-c', 'exit 7'], input_topic='orders')
        assert len(os.listdir('scenario-report')) == 3


@pytest.fixture(scope='session')
def shared_kafka_cluster_options():
    return {'preset': 'single', 'topics': ['orders:1']}


@pytest.fixture(scope='session')
def application(shared_kafka_cluster):
    return {'bootstrap.servers': os.environ['KAFKA_BOOTSTRAP_SERVERS']}


def test_a_shared_cluster_is_changed(shared_kafka_cluster, application):
    shared_kafka_cluster.create_topic('kept')
    shared_kafka_cluster.fail_requests('Produce', 'INVALID_RECORD', topic='orders')
    assert write(application) == 'INVALID_RECORD'


def test_it_keeps_topics_but_no_faults(shared_kafka_cluster, application):
    assert 'kept' in shared_kafka_cluster.ctl('topic', 'list')
    assert write(application) is None


@pytest.mark.riparium('ha')
@pytest.mark.xfail(raises=pytest.fail.Exception, strict=True)
def test_a_mark_is_not_ignored(shared_kafka_cluster):
    pass


class TestOtherOptions:
    @staticmethod
    @pytest.fixture(scope='session')
    def shared_kafka_cluster_options():
        return {'preset': 'ha'}

    @pytest.mark.xfail(raises=pytest.fail.Exception, strict=True)
    def test_they_are_not_ignored(self, shared_kafka_cluster):
        pass


def test_that_fails(kafka_cluster, application):
    pytest.fail('on purpose')


def test_that_is_killed(kafka_cluster):
    print('data:', kafka_cluster.data_dir, flush=True)
    os.kill(os.getpid(), signal.SIGKILL)
